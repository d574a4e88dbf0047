package dev.stationmaster.engine.jsapi;

import dev.stationmaster.engine.message.ClientIdentity;
import dev.stationmaster.engine.meta.PartitionNames;
import dev.stationmaster.engine.meta.StreamRef;
import dev.stationmaster.metadata.AuditEntry;
import java.time.InstantSource;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Tells the audit log what clients change. What the gateway asks for is left out: it knows for whom, and tells it
/// itself. Thread-safe.
///
/// @param log must not block
public record ClientChanges(Consumer<AuditEntry> log, InstantSource clock) {
    /// Of a broker without metadata.
    public static final ClientChanges UNTOLD = new ClientChanges(_ -> {}, InstantSource.system());

    /// A change of something that has no page of a station.
    ///
    /// @param action stable word for programs
    public void tell(ClientIdentity from, String action, String target, String message) {
        tell(from, "", action, target, message);
    }

    /// Also for a request of the gateway, whose own entry does not know of the loss.
    public void recordLoss(ClientIdentity from, String action, String target, String message) {
        log.accept(new AuditEntry(0, "", action, target, message, from.user(), from.address(), clock.instant()));
    }

    /// A change that the page of this station shows.
    public void tellOfStation(ClientIdentity from, String action, String station, String message) {
        tell(from, station, action, station, message);
    }

    private void tell(ClientIdentity from, String station, String action, String target, String message) {
        if (!from.internal()) {
            log.accept(
                    new AuditEntry(0, station, action, target, message, from.user(), from.address(), clock.instant()));
        }
    }

    /// A call that the client may make. The answer goes from a leader to the client, so the row says what was asked
    /// for.
    ///
    /// @param stream that it names, null where there is none
    void tellAsked(ApiSubject subject, byte[] body, @Nullable StreamRef stream, ClientIdentity from) {
        String wish = stream == null ? making(subject) : changing(subject, body);
        if (!wish.isEmpty()) {
            String station = stream == null ? "" : PartitionNames.external(stream.station());
            String action = subject.call().response().replace('_', '-');
            tell(from, station, action, subject.stream(), "Sent a request to " + wish + " stream " + subject.stream());
        }
    }

    private static String making(ApiSubject subject) {
        return switch (subject.call()) {
            case STREAM_CREATE -> "create";
            case STREAM_RESTORE -> "restore";
            default -> "";
        };
    }

    private static String changing(ApiSubject subject, byte[] body) {
        return switch (subject.call()) {
            case STREAM_UPDATE -> "update";
            case STREAM_DELETE -> "delete";
            case STREAM_PURGE -> "purge";
            case STREAM_MSG_DELETE -> "delete a message from";
            case STREAM_LEADER_STEPDOWN, CONSUMER_LEADER_STEPDOWN -> "elect a new leader for";
            case CONSUMER_CREATE, CONSUMER_DURABLE_CREATE ->
                isDurable(body) ? "create or update consumer " + subject.consumer() + " of" : "";
            case CONSUMER_PAUSE -> "pause or resume consumer " + subject.consumer() + " of";
            case CONSUMER_RESET -> "reset consumer " + subject.consumer() + " of";
            case CONSUMER_UNPIN -> "unpin the client of consumer " + subject.consumer() + " of";
            case CONSUMER_DELETE -> "delete consumer " + subject.consumer() + " of";
            default -> "";
        };
    }

    /// The others are a way to read.
    private static boolean isDurable(byte[] body) {
        RequestBody config = RequestBody.parse(body).object("config");
        return config != null && !config.string("durable_name").isEmpty();
    }
}
