package dev.stationmaster.gateway.deadletter;

import dev.stationmaster.engine.contract.ResentHeaders;
import dev.stationmaster.engine.input.InvalidInputException;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.contract.PayloadEdit;
import dev.stationmaster.gateway.mend.Mended;
import dev.stationmaster.gateway.mend.Mending;
import java.util.List;
import java.util.Map;

/// Applies a user's edits to a message that is sent again. The methods throw an `INVALID` [Refusal] if one cannot
/// be applied.
public final class MessageEdits {
    private MessageEdits() {}

    public static byte[] payload(byte[] payload, List<PayloadEdit> edits) {
        if (edits.isEmpty()) {
            return payload;
        }
        return switch (Mending.apply(edits, payload)) {
            case Mended.Done(var after, var _) -> after;
            case Mended.Impossible(var _, var reason) -> throw Refusal.invalid("Cannot apply the fix: " + reason);
        };
    }

    public static List<Map.Entry<String, String>> headers(
            List<Map.Entry<String, String>> headers, List<PayloadEdit> edits) {
        try {
            return ResentHeaders.edit(headers, LetterHeaders.editsIn(edits));
        } catch (InvalidInputException e) {
            throw Refusal.invalid("Cannot apply the fix: " + e.getMessage());
        }
    }
}
