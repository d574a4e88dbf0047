package dev.stationmaster.gateway.schema;

import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.engine.schema.MessageSchema;
import dev.stationmaster.engine.schema.SchemaFault;
import dev.stationmaster.engine.schema.Schemas;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.contract.MessagePlace;
import dev.stationmaster.gateway.contract.SchemaTrial;
import dev.stationmaster.gateway.contract.SchemaTrial.Failure;
import dev.stationmaster.gateway.message.BrowsePosition;
import dev.stationmaster.gateway.message.MessageBrowser;
import dev.stationmaster.gateway.message.StoredMessage;
import dev.stationmaster.gateway.station.StationAdmin;
import dev.stationmaster.metadata.Schema;
import dev.stationmaster.metadata.SchemaStore;
import dev.stationmaster.metadata.SchemaVersion;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Holds messages against a version that need not be in force yet. Changes nothing.
public final class SchemaTrials {
    private static final int PAGE = 100;
    private static final int HEAD_BYTES = 64 * 1024;

    /// After which it says what it has seen so far: a thousand messages can be gigabytes.
    private static final Duration TIME = Duration.ofSeconds(10);

    private final SchemaStore store;
    private final StationAdmin stations;
    private final MessageBrowser browser;

    public SchemaTrials(SchemaStore store, StationAdmin stations, MessageBrowser browser) {
        this.store = store;
        this.stations = stations;
        this.browser = browser;
    }

    /// What was found so far.
    private static final class Tally {
        private final MessageSchema schema;
        private final List<Failure> failures = new ArrayList<>();
        private final Set<String> producers = new TreeSet<>();
        private int looked;
        private int failed;

        Tally(MessageSchema schema) {
            this.schema = schema;
        }

        void judge(@Nullable MessagePlace place, String producer, byte[] payload) {
            looked++;
            schema.judge(payload).ifPresent(violation -> {
                failed++;
                if (!producer.isEmpty() && producers.size() < SchemaTrial.PRODUCERS_MAX) {
                    producers.add(producer);
                }
                if (failures.size() < SchemaTrial.FAILURES_MAX) {
                    failures.add(new Failure(place, violation.rule(), violation.field(), violation.text()));
                }
            });
        }
    }

    /// @throws Refusal `UNKNOWN`, `INVALID`, or `REFUSED` when the version is no schema
    public SchemaTrial run(String name, SchemaTrial.Request request) throws InterruptedException {
        Registry registry = new Registry(store);
        Schema schema = registry.get(name);
        SchemaVersion version =
                request.version() == null ? schema.versions().getFirst() : Registry.version(schema, request.version());
        Tally tally;
        try {
            tally = new Tally(Schemas.read(registry.text(schema, version)));
        } catch (SchemaFault fault) {
            throw Faults.refusal(fault);
        }
        String station = request.station();
        String payload = request.payload();
        Boolean keepsDeadLetters = null;
        if (station != null && payload == null) {
            StationsReply.Station found = stations.get(station);
            keepsDeadLetters = found.dlsSchemaverse();
            judgeLast(found, count(request.messages()), tally);
        } else if (payload != null && station == null) {
            tally.judge(null, "", bytes(payload));
        } else {
            throw Refusal.invalid("Specify either 'payload' or 'station'" + (payload == null ? "" : ", not both"));
        }
        return new SchemaTrial(
                version.number(),
                tally.looked,
                tally.failed,
                tally.failures,
                List.copyOf(tally.producers),
                keepsDeadLetters);
    }

    private static int count(@Nullable Integer messages) {
        int count = messages == null ? SchemaTrial.MESSAGES_MAX : messages;
        if (count < 1 || count > SchemaTrial.MESSAGES_MAX) {
            throw Refusal.invalid(
                    "Field 'messages' must be between 1 and " + SchemaTrial.MESSAGES_MAX + ", found " + count);
        }
        return count;
    }

    static byte[] bytes(String payload) {
        try {
            return Base64.getDecoder().decode(payload);
        } catch (IllegalArgumentException _) {
            throw Refusal.invalid("payload is not valid Base64");
        }
    }

    private void judgeLast(StationsReply.Station station, int count, Tally tally) throws InterruptedException {
        long endTicks = System.nanoTime() + TIME.toNanos();
        Optional<String> from = Optional.of("newest");
        while (from.isPresent() && tally.looked < count && System.nanoTime() - endTicks < 0) {
            MessageBrowser.Page page = browser.page(
                    station, 0, BrowsePosition.parse(from.get()), Math.min(PAGE, count - tally.looked), HEAD_BYTES);
            for (StoredMessage message : page.messages()) {
                StoredMessage whole =
                        message.isWhole() ? message : browser.message(station, message.partition(), message.sequence());
                tally.judge(
                        new MessagePlace(message.partition(), message.sequence()), whole.producer(), whole.payload());
            }
            from = page.next();
        }
    }
}
