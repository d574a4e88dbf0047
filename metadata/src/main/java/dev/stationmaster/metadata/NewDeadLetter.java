package dev.stationmaster.metadata;

import java.time.Instant;
import java.util.List;
import java.util.Map;

/// What is told to the store of one dead letter; the fields as in [DeadLetter].
///
/// @param group the group that failed, `""` for a schema's refusal
/// @param trail deliveries that a row of the same message need not know yet
public record NewDeadLetter(
        String station,
        int partition,
        long streamId,
        long sequence,
        DeadLetter.Kind kind,
        String group,
        String reason,
        int deliveries,
        String producer,
        Map<String, List<String>> headers,
        byte[] payload,
        Instant sentAt,
        Instant at,
        List<DeadLetter.Delivery> trail) {

    /// The reason of a message that a client terminated without giving one. It never replaces another reason.
    public static final String NO_REASON = "terminated by the client without a reason";

    public NewDeadLetter {
        trail = List.copyOf(trail);
    }

    /// One of whose deliveries nothing is known.
    public NewDeadLetter(
            String station,
            int partition,
            long streamId,
            long sequence,
            DeadLetter.Kind kind,
            String group,
            String reason,
            int deliveries,
            String producer,
            Map<String, List<String>> headers,
            byte[] payload,
            Instant sentAt,
            Instant at) {
        this(
                station,
                partition,
                streamId,
                sequence,
                kind,
                group,
                reason,
                deliveries,
                producer,
                headers,
                payload,
                sentAt,
                at,
                List.of());
    }

    public NewDeadLetter withHeaders(Map<String, List<String>> other) {
        return new NewDeadLetter(
                station,
                partition,
                streamId,
                sequence,
                kind,
                group,
                reason,
                deliveries,
                producer,
                other,
                payload,
                sentAt,
                at,
                trail);
    }

    public NewDeadLetter withTrail(List<DeadLetter.Delivery> known) {
        return new NewDeadLetter(
                station,
                partition,
                streamId,
                sequence,
                kind,
                group,
                reason,
                deliveries,
                producer,
                headers,
                payload,
                sentAt,
                at,
                known);
    }
}
