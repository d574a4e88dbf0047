package dev.stationmaster.gateway.rest;

import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.auth.UnauthorizedException;
import dev.stationmaster.gateway.broker.BrokerException;
import dev.stationmaster.gateway.broker.BrokerException.Kind;
import dev.stationmaster.gateway.http.Response;
import dev.stationmaster.gateway.produce.MisfitException;
import dev.stationmaster.gateway.sdk.Name;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The answers of the REST gateway, good and bad.
final class Answers {
    static final Response SUCCESS = Response.json(200, Json.bytes(new Outcome(true, null)));

    /// Body of every produce call.
    record Outcome(boolean success, @Nullable Object error) {}

    /// Status of a message that the station's schema does not take.
    static final int MISFIT = 400;

    /// @param rule in the words of the schema's language, such as `required`
    /// @param field path of the value at fault, `""` for the message itself
    record Misfit(boolean success, String error, String rule, String field) {
        static Misfit of(MisfitException e) {
            return new Misfit(
                    false, e.text(), e.violation().rule(), e.violation().field());
        }
    }

    private Answers() {}

    static Response message(int status, Object message) {
        return Response.json(status, Json.bytes(Map.of("message", message)));
    }

    static Response error(int status, Object error) {
        return Response.json(status, Json.bytes(new Outcome(false, error)));
    }

    static Response unauthorized() {
        return message(401, "Unauthorized");
    }

    /// Maps what a login threw.
    static Response ofLogin(RuntimeException failure) {
        return switch (failure) {
            case UnauthorizedException _ -> unauthorized();
            case BrokerException e -> message(statusOf(e.kind()), loginText(e));
            case Refusal e -> message(e.kind().status(), e.text()).retryAfter(e.retrySeconds());
            default -> throw failure;
        };
    }

    private static String loginText(BrokerException e) {
        return switch (e.kind()) {
            case UNAVAILABLE, LOST, TIMEOUT, NO_RESPONDERS -> "No broker is reachable; try again later";
            case LOGIN_REFUSED, PERMISSION, TOO_LARGE, INVALID_TIMING, REFUSED -> memphis(e.text());
        };
    }

    /// Maps what a station call threw.
    static Response ofStation(RuntimeException failure) {
        return switch (failure) {
            case UnauthorizedException _ -> unauthorized();
            case BrokerException e -> error(statusOf(e.kind()), memphis(e.text()));
            case Name.InvalidNameException e -> error(400, String.valueOf(e.getMessage()));
            case MisfitException e -> Response.json(MISFIT, Json.bytes(Misfit.of(e)));
            case Refusal e -> error(e.kind().status(), e.text());
            default -> throw failure;
        };
    }

    static int statusOf(Kind kind) {
        return switch (kind) {
            case UNAVAILABLE, NO_RESPONDERS -> 503;
            case LOST, TIMEOUT -> 504;
            case LOGIN_REFUSED -> 401;
            case PERMISSION -> 403;
            case TOO_LARGE -> 413;
            case INVALID_TIMING -> 400;
            case REFUSED -> 500;
        };
    }

    /// Errors begin with the product's name, as those of the SDKs do. What follows may name a station and stays.
    static String memphis(String text) {
        return text.lines().findFirst().orElse("").strip().replaceFirst("^nats: ", "memphis: ");
    }
}
