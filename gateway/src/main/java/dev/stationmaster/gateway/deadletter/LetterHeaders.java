package dev.stationmaster.gateway.deadletter;

import dev.stationmaster.engine.contract.HeaderEdit;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.contract.PayloadEdit;
import dev.stationmaster.metadata.DeadLetter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Applies the header edits of a resend to a dead letter.
final class LetterHeaders {
    private LetterHeaders() {}

    static List<HeaderEdit> editsIn(List<PayloadEdit> edits) {
        return edits.stream()
                .filter(PayloadEdit.EditHeader.class::isInstance)
                .map(edit -> ((PayloadEdit.EditHeader) edit).edit())
                .toList();
    }

    /// @throws Refusal `INVALID` if an edit cannot be applied
    static List<Map.Entry<String, String>> edited(DeadLetter letter, List<PayloadEdit> edits) {
        List<Map.Entry<String, String>> headers = new ArrayList<>();
        letter.headers().forEach((name, values) -> values.forEach(value -> headers.add(Map.entry(name, value))));
        return MessageEdits.headers(headers, edits);
    }

    /// Whether the edit at an index changes the headers that the edits before it leave.
    static boolean changes(DeadLetter letter, List<PayloadEdit> edits, int index) {
        return !edited(letter, edits.subList(0, index)).equals(edited(letter, edits.subList(0, index + 1)));
    }
}
