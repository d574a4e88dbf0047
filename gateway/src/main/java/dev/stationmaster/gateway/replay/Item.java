package dev.stationmaster.gateway.replay;

import dev.stationmaster.engine.message.HeaderText;
import dev.stationmaster.engine.message.ResentCopies;
import dev.stationmaster.gateway.contract.PayloadEdit;
import dev.stationmaster.gateway.deadletter.MessageEdits;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// One message of a replay.
///
/// @param number its position in the job
/// @param label names it for the user: `Message 2/17`
/// @param station where it was stored; for a file, as far as its subject tells, else `""`
/// @param partition 0 if unknown
/// @param sequence in this cluster; 0 for a line of a file
/// @param subject `""` if unknown
record Item(
        long number,
        String label,
        String station,
        int partition,
        long sequence,
        String subject,
        List<Map.Entry<String, String>> headers,
        byte[] payload) {
    /// @param base64 the exact bytes of a text that is not UTF-8; null for any other
    static String exact(String text, @Nullable String base64) {
        if (base64 == null) {
            return text;
        }
        byte[] bytes = Base64.getDecoder().decode(base64);
        return HeaderText.decode(bytes, 0, bytes.length);
    }

    /// `""` if absent.
    String header(String name) {
        return headers.stream()
                .filter(header -> header.getKey().equals(name))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse("");
    }

    /// As it is to be sent.
    ///
    /// @throws Refusal `INVALID` if an edit cannot be applied
    Item edited(List<PayloadEdit> edits) {
        return new Item(
                number,
                label,
                station,
                partition,
                sequence,
                subject,
                ResentCopies.withoutInstructions(MessageEdits.headers(headers, edits)),
                MessageEdits.payload(payload, edits));
    }
}
