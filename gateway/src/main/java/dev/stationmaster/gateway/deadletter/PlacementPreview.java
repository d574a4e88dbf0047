package dev.stationmaster.gateway.deadletter;

import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.contract.PayloadEdit;
import dev.stationmaster.gateway.contract.ResendPlacement;
import dev.stationmaster.gateway.deadletter.ResendRouter.Basis;
import dev.stationmaster.metadata.DeadLetter;
import dev.stationmaster.metadata.DeadLetterChoice;
import dev.stationmaster.metadata.DeadLetterStore;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Counts where a resend to a station would put the newest of the selected dead letters. Changes nothing.
final class PlacementPreview {
    private static final int HEAD_BYTES = 4 * 1024;

    /// Bounds the reads of payloads that are longer than [#HEAD_BYTES].
    private static final long PAYLOAD_BYTES_MAX = 32L << 20;

    private final DeadLetterStore letters;
    private final List<PayloadEdit> edits;
    private long payloadBytes;

    PlacementPreview(DeadLetterStore letters, List<PayloadEdit> edits) {
        this.letters = letters;
        this.edits = edits;
    }

    ResendPlacement of(DeadLetterChoice which, ResendRouter router) {
        Map<Basis, Integer> counts = new EnumMap<>(Basis.class);
        Map<Integer, Integer> partitions = new HashMap<>();
        int checked = 0;
        int keyMissing = 0;
        for (DeadLetter letter :
                letters.list(new DeadLetterStore.Filter(which, null, ResendPlacement.CHECKED_MAX, HEAD_BYTES))) {
            Optional<StationsReply.Station> station = router.station(letter);
            if (station.isEmpty() || payloadBytes > PAYLOAD_BYTES_MAX) {
                continue;
            }
            checked++;
            try {
                ResendRouter.Destination destination = router.route(letter, station.get(), () -> editedPayload(letter));
                counts.merge(destination.basis(), 1, Integer::sum);
                partitions.merge(destination.partition(), 1, Integer::sum);
            } catch (Refusal _) {
                keyMissing++;
            }
        }
        int byJavaScriptKey = counts.getOrDefault(Basis.JAVASCRIPT_KEY, 0);
        return new ResendPlacement(
                checked,
                counts.getOrDefault(Basis.PARTITION, 0),
                counts.getOrDefault(Basis.KEY, 0) + byJavaScriptKey,
                byJavaScriptKey,
                counts.getOrDefault(Basis.NONE, 0),
                keyMissing,
                partitions);
    }

    private byte[] editedPayload(DeadLetter head) {
        payloadBytes += head.size();
        DeadLetter whole = head.payload().length == head.size()
                ? head
                : letters.byId(head.id()).orElse(head);
        return MessageEdits.payload(whole.payload(), edits);
    }
}
