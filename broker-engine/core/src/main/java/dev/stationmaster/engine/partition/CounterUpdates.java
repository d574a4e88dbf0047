package dev.stationmaster.engine.partition;

import dev.stationmaster.engine.error.JetStreamError;
import dev.stationmaster.engine.error.JetStreamErrors;
import dev.stationmaster.engine.message.HeaderBlock;
import dev.stationmaster.engine.message.HeaderBlock.Header;
import dev.stationmaster.engine.message.Message;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/// Turns the increments of one command into the messages that a counter stream stores (NATS ADR-49). The last message
/// of a subject holds its total, and in a header the last value of each source that contributed to it.
final class CounterUpdates {
    private static final String INCREMENT = "Nats-Incr";
    private static final String SOURCES = "Nats-Counter-Sources";
    private static final String ORIGIN = "Nats-Stream-Source";

    /// Parsing takes quadratic time, on the group loop.
    private static final int DIGITS_MAX = 1000;

    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final TypeReference<TreeMap<String, TreeMap<String, String>>> SOURCE_VALUES =
            new TypeReference<>() {};

    private final Partition partition;

    /// The latest updates of this command, which are not stored yet.
    private final Map<String, Message> latest = new HashMap<>();

    private BigInteger total = BigInteger.ZERO;

    /// An increment cannot be applied.
    static final class Refusal extends Exception {
        private static final long serialVersionUID = 1;

        private final transient JetStreamError error;

        Refusal(JetStreamError error) {
            super(error.description(), null, false, false);
            this.error = error;
        }

        JetStreamError error() {
            return error;
        }
    }

    CounterUpdates(Partition partition) {
        this.partition = partition;
    }

    /// The value after the last [#add].
    String total() {
        return total.toString();
    }

    /// The message to store for this increment.
    ///
    /// @param sourced whether it is a copy from a source, whose payload is that source's total
    Message add(Message message, boolean sourced) throws Refusal {
        String text = HeaderBlock.value(message.headers(), INCREMENT);
        if (text == null || text.isEmpty()) {
            throw new Refusal(JetStreamErrors.COUNTER_INCREMENT_MISSING);
        }
        BigInteger increment = number(text, JetStreamErrors.COUNTER_INCREMENT_INVALID);
        Message previous = previous(message.subject());
        TreeMap<String, TreeMap<String, String>> sources = previous == null ? new TreeMap<>() : sources(previous);
        byte[] headers = HeaderBlock.without(message.headers(), SOURCES);
        if (sourced) {
            increment = changeOfSource(message, sources);
            headers = withHeader(headers, INCREMENT, increment.toString());
        }
        if (!sources.isEmpty()) {
            headers = withHeader(headers, SOURCES, JSON.writeValueAsString(sources));
        }
        total = increment.add(previous == null ? BigInteger.ZERO : value(previous));
        // A total that could not be read back would break the counter.
        number(total(), JetStreamErrors.COUNTER_INCREMENT_INVALID);
        byte[] payload = ("{\"val\":\"" + total + "\"}").getBytes(StandardCharsets.US_ASCII);
        Message update = new Message(message.subject(), "", headers, payload);
        latest.put(message.subject(), update);
        return update;
    }

    private @Nullable Message previous(String subject) throws Refusal {
        Message pending = latest.get(subject);
        long sequence = partition.lastSequenceOf(subject);
        if (pending != null || sequence == 0) {
            return pending;
        }
        StoredMessage stored = partition.loadUnlessLost(sequence);
        if (stored == null) {
            throw new Refusal(JetStreamErrors.COUNTER_BROKEN.about("its last message is damaged; purge the subject"));
        }
        return new Message(subject, "", stored.headers(), stored.payload());
    }

    /// Records the source's new total, and returns how much it differs from the last one.
    private static BigInteger changeOfSource(Message message, Map<String, TreeMap<String, String>> sources)
            throws Refusal {
        String origin = HeaderBlock.value(message.headers(), ORIGIN);
        String[] fields = (origin == null ? "" : origin).split(" ", -1);
        BigInteger value = value(message);
        String before = sources.computeIfAbsent(fields[0], _ -> new TreeMap<>())
                .put(fields.length > 4 ? fields[4] : message.subject(), value.toString());
        return before == null ? value : value.subtract(number(before, JetStreamErrors.COUNTER_BROKEN));
    }

    private static TreeMap<String, TreeMap<String, String>> sources(Message message) throws Refusal {
        String json = HeaderBlock.value(message.headers(), SOURCES);
        try {
            TreeMap<String, TreeMap<String, String>> sources =
                    json == null ? null : JSON.readValue(json, SOURCE_VALUES);
            return sources == null ? new TreeMap<>() : sources;
        } catch (JacksonException _) {
            throw new Refusal(JetStreamErrors.COUNTER_BROKEN.about(SOURCES + " is not valid"));
        }
    }

    private static BigInteger value(Message message) throws Refusal {
        try {
            return number(JSON.readTree(message.payload()).path("val").asString(""), JetStreamErrors.COUNTER_BROKEN);
        } catch (JacksonException _) {
            throw new Refusal(JetStreamErrors.COUNTER_BROKEN.about("its payload is not valid JSON"));
        }
    }

    private static BigInteger number(String text, JetStreamError error) throws Refusal {
        if (!text.matches("[+-]?[0-9]{1," + DIGITS_MAX + "}")) {
            throw new Refusal(error.about("expected an integer of at most " + DIGITS_MAX + " digits"));
        }
        return new BigInteger(text);
    }

    private static byte[] withHeader(byte[] headers, String name, String value) {
        return HeaderBlock.append(HeaderBlock.without(headers, name), List.of(new Header(name, value)));
    }
}
