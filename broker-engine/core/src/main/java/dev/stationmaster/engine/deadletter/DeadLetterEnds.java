package dev.stationmaster.engine.deadletter;

import dev.stationmaster.engine.contract.DispositionUpdate;
import dev.stationmaster.engine.jsapi.Inquiries;
import dev.stationmaster.engine.message.Disposition;
import dev.stationmaster.engine.meta.Directory;
import dev.stationmaster.engine.meta.StreamRef;
import dev.stationmaster.metadata.DeadLetterSequences;
import java.time.Duration;
import java.util.List;
import tools.jackson.databind.json.JsonMapper;

/// Tells the leaders of streams how dead letters have ended. If none can be reached, the messages stay recorded as
/// dead-lettered. Thread-safe; does not block.
public record DeadLetterEnds(Directory directory, Inquiries inquiries) {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    public void onResent(List<DeadLetterSequences> letters) {
        letters.forEach(each -> send(each, Disposition.RESENT));
    }

    public void onExpired(List<DeadLetterSequences> letters) {
        letters.forEach(each -> send(each, Disposition.DEAD_LETTER_EXPIRED));
    }

    private void send(DeadLetterSequences letters, Disposition end) {
        StreamRef stream = directory.stream(letters.streamId());
        if (stream == null) {
            return;
        }
        for (DispositionUpdate part :
                new DispositionUpdate(letters.consumer(), end.label(), letters.sequences()).split()) {
            var _ = inquiries.askAgain(
                    stream.group(),
                    DispositionUpdate.SUBJECTS + stream.name(),
                    JsonMapper.shared().writeValueAsBytes(part),
                    TIMEOUT);
        }
    }
}
