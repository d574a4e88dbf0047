package dev.stationmaster.gateway.broker;

import dev.stationmaster.engine.message.ReplayTicket;
import dev.stationmaster.gateway.Refusal;
import java.util.List;
import java.util.Map;

/// A message to publish. Immutable; the payload is not copied and must not be changed afterwards.
///
/// @param headers in order, several values of one name allowed
public record Outgoing(String subject, List<Map.Entry<String, String>> headers, byte[] payload) {
    private static final String RESERVED_PREFIX = "$memphis";

    /// @throws Refusal `INVALID` when a header would not stay in its line
    public Outgoing {
        headers = List.copyOf(headers);
        headers.forEach(Outgoing::checkSingleLine);
    }

    static void checkSingleLine(Map.Entry<String, String> header) {
        if (hasLineBreak(header.getKey()) || hasLineBreak(header.getValue())) {
            throw Refusal.invalid("Header " + header.getKey() + " must not contain a line break");
        }
    }

    /// Validates a header name that a user entered.
    ///
    /// @throws Refusal `INVALID`
    public static void checkHeaderName(String name) {
        if (name.isEmpty() || name.chars().anyMatch(c -> c == ':' || c == ' ' || Character.isISOControl(c))) {
            throw Refusal.invalid("Invalid header name '" + name
                    + "': it must not be empty or contain spaces, colons or control characters");
        }
        if (name.equals(ReplayTicket.HEADER)) {
            throw Refusal.invalid("Invalid header name '" + name + "': it is reserved for replays");
        }
        if (name.startsWith(RESERVED_PREFIX)) {
            throw Refusal.invalid("Invalid header name '" + name + "': the prefix " + RESERVED_PREFIX + " is reserved");
        }
    }

    private static boolean hasLineBreak(String text) {
        return text.indexOf('\r') >= 0 || text.indexOf('\n') >= 0;
    }
}
