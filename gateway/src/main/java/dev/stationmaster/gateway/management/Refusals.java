package dev.stationmaster.gateway.management;

import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.StepwiseChange;
import dev.stationmaster.gateway.broker.BrokerException;
import dev.stationmaster.gateway.sdk.Name;
import dev.stationmaster.metadata.DatabaseFault;
import dev.stationmaster.metadata.MetadataException;
import java.util.Optional;
import tools.jackson.core.JacksonException;

/// Turns what the rooms below throw into a [Refusal].
final class Refusals {
    private Refusals() {}

    /// Empty for what nobody expected.
    static Optional<Refusal> of(Exception failure) {
        return Optional.ofNullable(
                switch (failure) {
                    case Refusal refusal -> refusal;
                    case StepwiseChange.IncompleteException e
                    when e.getCause() instanceof Exception cause ->
                        of(cause)
                                .map(last -> new Refusal(
                                        last.kind(), last.code(), last.text() + ". Already done: " + e.getMessage()))
                                .orElse(null);
                    case BrokerException e -> ofBroker(e);
                    case MetadataException e -> ofMetadata(e);
                    case Name.InvalidNameException e ->
                        new Refusal(Refusal.Kind.REFUSED, "SM-NAME-INVALID", String.valueOf(e.getMessage()));
                    case JacksonException _ -> Refusal.invalid("Body params have to be in JSON format");
                    default -> null;
                });
    }

    private static Refusal ofBroker(BrokerException e) {
        return switch (e.kind()) {
            case UNAVAILABLE, NO_RESPONDERS ->
                new Refusal(
                        Refusal.Kind.UNAVAILABLE,
                        "SM-BROKERS-UNAVAILABLE",
                        "No broker is available for this request; try again shortly");
            case LOST, TIMEOUT ->
                new Refusal(
                        Refusal.Kind.TIMEOUT,
                        "SM-BROKERS-TIMEOUT",
                        "The request to the brokers timed out; check whether it took effect before retrying");
            case TOO_LARGE ->
                new Refusal(
                        Refusal.Kind.TOO_LARGE, "SM-MESSAGE-TOO-LARGE", e.text().replaceFirst("^nats: ", ""));
            case INVALID_TIMING -> Refusal.invalid(e.text().replaceFirst("^nats: ", ""));
            case LOGIN_REFUSED, PERMISSION, REFUSED ->
                new Refusal(Refusal.Kind.REFUSED, "SM-BROKERS-REFUSED", e.text().replaceFirst("^(nats|memphis): ", ""));
        };
    }

    private static Refusal ofMetadata(MetadataException e) {
        return e.kind() == MetadataException.Kind.UNAVAILABLE
                ? new Refusal(
                        Refusal.Kind.UNAVAILABLE, e.code(), "The metadata database is unavailable; try again shortly")
                : new Refusal(
                        Refusal.Kind.REFUSED,
                        e.code(),
                        e.fault().map(DatabaseFault::describe).orElse("The metadata database rejected the request"));
    }
}
