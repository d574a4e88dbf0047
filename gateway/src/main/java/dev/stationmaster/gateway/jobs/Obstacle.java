package dev.stationmaster.gateway.jobs;

import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.broker.BrokerException;
import dev.stationmaster.metadata.MetadataException;
import java.util.Optional;

/// What kept a job from its next step, in words for its user.
final class Obstacle {
    private static final String BROKERS = "Waiting for the brokers; the job will resume automatically";
    private static final String METADATA = "Waiting for the metadata database; the job will resume automatically";

    private Obstacle() {}

    /// What the job waits for; empty when trying again would not help.
    static Optional<String> thatPasses(RuntimeException failure) {
        return switch (failure) {
            case BrokerException e ->
                switch (e.kind()) {
                    case UNAVAILABLE, LOST, TIMEOUT, NO_RESPONDERS -> Optional.of(BROKERS);
                    case LOGIN_REFUSED, PERMISSION, TOO_LARGE, INVALID_TIMING, REFUSED -> Optional.empty();
                };
            case MetadataException e when e.kind() == MetadataException.Kind.UNAVAILABLE -> Optional.of(METADATA);
            case MetadataException e when e.isTemporary() -> Optional.of(METADATA + ". " + e.getMessage());
            case Refusal e when e.kind() == Refusal.Kind.UNAVAILABLE -> Optional.of(e.text());
            default -> Optional.empty();
        };
    }

    /// Whether a developer should look.
    static boolean isUnforeseen(RuntimeException failure) {
        return !(failure instanceof BrokerException || failure instanceof Refusal);
    }

    static String sentence(RuntimeException failure) {
        return switch (failure) {
            case BrokerException e ->
                "The broker rejected the request: " + e.text().replaceFirst("^(nats|memphis): ", "");
            case Refusal e -> e.text();
            case MetadataException e
            when e.fault().isPresent() -> e.fault().get().describe();
            default -> "Unexpected error; see the gateway's log";
        };
    }
}
