package dev.stationmaster.gateway.notify;

import dev.stationmaster.gateway.attention.AttentionList;
import dev.stationmaster.gateway.contract.Notice;
import java.nio.file.Path;
import java.util.List;

/// The notices for a list of problems. Each poll is that of a gateway which has just been restarted.
public final class WebhookDisplay {
    private WebhookDisplay() {}

    public static List<Notice> poll(AttentionList list, Path directory) {
        ProblemNotices notices = new ProblemNotices(directory);
        List<Notice> found = notices.poll(list, System.currentTimeMillis());
        notices.save();
        return found;
    }
}
