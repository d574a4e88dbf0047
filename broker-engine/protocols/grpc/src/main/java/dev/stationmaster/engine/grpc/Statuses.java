package dev.stationmaster.engine.grpc;

import dev.stationmaster.engine.stationclient.StationAdministration;
import dev.stationmaster.engine.stationclient.StationException;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;

/// The statuses with which calls end.
final class Statuses {
    private static final int QUOTED_CHARS_MAX = 128;

    /// Clients limit the size of trailers, usually to 8 KB, and a character can take nine bytes there.
    private static final int DESCRIPTION_CHARS_MAX = 600;

    private Statuses() {}

    static Status of(StationException failure) {
        Status status = switch (failure.kind()) {
            case NOT_ALLOWED -> Status.PERMISSION_DENIED;
            case NOT_FOUND -> Status.NOT_FOUND;
            case INVALID, SCHEMA -> Status.INVALID_ARGUMENT;
            case TOO_LARGE, LIMIT -> Status.RESOURCE_EXHAUSTED;
            case CONFLICT -> Status.ABORTED;
            case UNAVAILABLE -> Status.UNAVAILABLE;
        };
        return status.withDescription(shorten(String.valueOf(failure.getMessage()), DESCRIPTION_CHARS_MAX));
    }

    static StatusRuntimeException invalid(String description) {
        return Status.INVALID_ARGUMENT.withDescription(description).asRuntimeException();
    }

    /// @param what with its amount and unit
    static StatusRuntimeException exceeds(String what, long limit) {
        return Status.RESOURCE_EXHAUSTED
                .withDescription(what + " exceeds the limit of " + limit)
                .asRuntimeException();
    }

    /// @param action `read` or `write to`
    static StatusRuntimeException denied(String user, String action, String station) {
        return Status.PERMISSION_DENIED
                .withDescription("user " + user + " may not " + action + " station " + station)
                .asRuntimeException();
    }

    /// @param kind `Station` or `Group`
    static void requireName(String kind, String name) {
        String problem = StationAdministration.nameProblem(kind, name);
        if (!problem.isEmpty()) {
            throw invalid("invalid name " + quote(name) + " (names are in lower case): " + problem);
        }
    }

    /// A client's text, for an error message.
    static String quote(String text) {
        return "'" + shorten(text, QUOTED_CHARS_MAX) + "'";
    }

    private static String shorten(String text, int charsMax) {
        return text.length() <= charsMax ? text : text.substring(0, charsMax) + "...";
    }
}
