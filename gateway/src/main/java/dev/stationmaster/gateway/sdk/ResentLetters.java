package dev.stationmaster.gateway.sdk;

import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.broker.BrokerLink;
import dev.stationmaster.gateway.broker.Delivery;
import dev.stationmaster.gateway.broker.Outgoing;
import dev.stationmaster.gateway.broker.Subscribed;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Dead letters that were sent again to a consumer group, until its next call takes them. Thread-safe.
///
/// They come without a reply subject and are acknowledged by their id; until then they stay dead letters.
public final class ResentLetters implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(ResentLetters.class);
    private static final String ACKS = "$memphis_pm_acks";
    private static final int LETTERS_MAX = 1000;
    private static final long BYTES_MAX = 16L * 1024 * 1024;

    private final Deque<Delivery> waiting = new ArrayDeque<>();
    private final Subscribed subscription;
    private final String group;
    private long bytes;

    ResentLetters(BrokerLink link, Name station, Name group) {
        String subject = subject(station.internal(), group.internal());
        this.group = group.internal();
        this.subscription = link.subscribe(subject, subject, this::add);
    }

    private synchronized void add(Delivery letter) {
        if (waiting.size() >= LETTERS_MAX || (!waiting.isEmpty() && bytes + letter.payload().length > BYTES_MAX)) {
            log.warn(
                    "The queue of resent messages for HTTP consumers of {} is full; the message remains a dead letter",
                    letter.subject());
            return;
        }
        idOf(letter.headers()).ifPresent(id -> {
            bytes += letter.payload().length;
            waiting.add(
                    new Delivery(letter.subject(), ACKS + "/" + id + "/" + group, letter.headers(), letter.payload()));
        });
    }

    /// The subject, and the queue group, on which a group receives them.
    ///
    /// @param station the internal name, as is `group`
    public static String subject(String station, String group) {
        return "$memphis_dls_" + station + "." + group;
    }

    /// The dead letter's ID. A broker of an earlier release appends its header after those that the message had.
    public static Optional<Long> idOf(List<Map.Entry<String, String>> headers) {
        return headers.reversed().stream()
                .filter(header -> header.getKey().equals("$memphis_pm_id"))
                .map(Map.Entry::getValue)
                .filter(id -> id.matches("[0-9]{1,18}"))
                .findFirst()
                .map(Long::valueOf);
    }

    /// The oldest ones, at most `count`.
    public synchronized List<Delivery> take(int count) {
        List<Delivery> taken = new ArrayList<>();
        while (taken.size() < count && !waiting.isEmpty()) {
            Delivery letter = waiting.remove();
            bytes -= letter.payload().length;
            taken.add(letter);
        }
        return taken;
    }

    /// Puts back what nobody got.
    public synchronized void giveBack(List<Delivery> letters) {
        letters.reversed().forEach(letter -> {
            waiting.addFirst(letter);
            bytes += letter.payload().length;
        });
    }

    /// Whether a delivery with this ack subject is such a letter.
    public static boolean isLetter(String ackSubject) {
        return ackSubject.startsWith(ACKS + "/");
    }

    /// What ends a letter.
    public static Outgoing ack(String ackSubject) {
        String[] words = ackSubject.split("/", 3);
        return ack(Long.parseLong(words[1]), words[2]);
    }

    /// @param group the internal name
    public static Outgoing ack(long id, String group) {
        Map<String, Object> body = new LinkedHashMap<>();
        body.put("id", id);
        body.put("cg_name", group);
        return new Outgoing(ACKS, List.of(), Json.bytes(body));
    }

    @Override
    public void close() {
        subscription.close();
    }
}
