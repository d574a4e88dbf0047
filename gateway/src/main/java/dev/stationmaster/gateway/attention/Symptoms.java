package dev.stationmaster.gateway.attention;

import dev.stationmaster.gateway.contract.AttentionView;
import dev.stationmaster.gateway.contract.AttentionView.Item;
import dev.stationmaster.gateway.contract.Diagnosis;
import dev.stationmaster.gateway.contract.IncidentKinds;
import org.jspecify.annotations.Nullable;

/// Decides which problems only follow from another, which names the service at fault.
final class Symptoms {
    /// Dead letters are counted at another moment than rejections, so this share of them suffices.
    private static final double EXPLAINED_SHARE = 0.8;

    private Symptoms() {}

    static boolean explains(Item cause, Item symptom) {
        AttentionView.Service service = cause.details().service();
        if (service == null) {
            return false;
        }
        return switch (symptom.kind()) {
            case AttentionView.STUCK_GROUP, AttentionView.LAGGING_GROUP ->
                cause.station().equals(symptom.station())
                        && cause.group().equals(symptom.group())
                        && delaysGroup(cause)
                        && !hasOwnCause(symptom);
            case AttentionView.DEAD_LETTERS ->
                cause.kind().equals(IncidentKinds.REJECTIONS)
                        && cause.station().equals(symptom.station())
                        && (double) cause.count() >= EXPLAINED_SHARE * (double) symptom.count();
            case IncidentKinds.CRASH_LOOP, IncidentKinds.NO_ACKS ->
                endsConnections(cause) && isSame(service, symptom.details().service());
            case IncidentKinds.CONNECTION_WASTE ->
                (endsConnections(cause) || cause.kind().equals(IncidentKinds.CRASH_LOOP))
                        && isSame(service, symptom.details().service());
            default -> false;
        };
    }

    private static boolean delaysGroup(Item cause) {
        return MemberCheck.KINDS.contains(cause.kind()) && !cause.kind().equals(IncidentKinds.REJECTIONS);
    }

    private static boolean hasOwnCause(Item symptom) {
        Diagnosis diagnosis = symptom.diagnosis();
        return diagnosis != null && (diagnosis.kind() == Diagnosis.Kind.PAUSED || diagnosis.awaitsDeadLetters());
    }

    private static boolean endsConnections(Item cause) {
        return switch (cause.kind()) {
            case IncidentKinds.BLOCKED_CLIENT,
                    IncidentKinds.SHARED_CLIENT_ID,
                    IncidentKinds.UNKNOWN_DELIVERY_TAG,
                    IncidentKinds.SLOW_SUBSCRIBER -> true;
            default -> false;
        };
    }

    private static boolean isSame(AttentionView.Service one, AttentionView.@Nullable Service other) {
        return other != null && one.name().equals(other.name());
    }
}
