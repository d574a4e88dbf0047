package dev.stationmaster.engine.stationapi;

import dev.stationmaster.engine.contract.StationError;
import dev.stationmaster.engine.error.JetStreamError;
import dev.stationmaster.engine.error.JetStreamErrors;
import dev.stationmaster.engine.message.ClientIdentity;
import java.util.function.Supplier;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// Why a request was not carried out: an error for programs, a sentence for people. Immutable.
///
/// @param text as SDKs show it; `""` with [StationError#NONE] alone
record Problem(StationError error, String text) {
    static final Problem NONE = new Problem(StationError.NONE, "");

    /// @param text `""` for no problem
    static Problem refused(String text) {
        return text.isEmpty() ? NONE : new Problem(StationError.REFUSED, text);
    }

    static Problem unknownStation(String name) {
        return new Problem(StationError.STATION_UNKNOWN, "Station " + name + " does not exist");
    }

    static Problem notAllowed(String text) {
        return new Problem(StationError.NOT_ALLOWED, text);
    }

    /// @param what such as `access station orders`
    static Problem notAllowed(ClientIdentity from, String what) {
        return notAllowed("user " + from.user() + " is not allowed to " + what);
    }

    static Problem unavailable(String text) {
        return new Problem(StationError.UNAVAILABLE, text);
    }

    /// What the groups said to a change of a station that exists.
    static Problem of(JetStreamError refusal) {
        int code = refusal.errorCode();
        if (code == JetStreamErrors.STREAM_NOT_FOUND.errorCode()) {
            return new Problem(StationError.STATION_UNKNOWN, refusal.description());
        }
        return code == JetStreamErrors.JETSTREAM_SYSTEM_TEMPORARILY_UNAVAILABLE.errorCode()
                ? unavailable(refusal.description())
                : refused(refusal.description());
    }

    boolean isNone() {
        return error == StationError.NONE;
    }

    /// This one, or the next where there is none.
    Problem or(Supplier<Problem> next) {
        return isNone() ? next.get() : this;
    }

    /// The answer of the product's own requests.
    ObjectNode json() {
        return JsonNodeFactory.instance.objectNode().put("error", text).put("code", error.code());
    }
}
