package dev.stationmaster.desktop.feature.logs;

import dev.stationmaster.desktop.link.TroubleshootingLink;
import dev.stationmaster.desktop.live.LiveModel;
import dev.stationmaster.desktop.live.ViewState;
import dev.stationmaster.desktop.logs.LogFeed;
import dev.stationmaster.desktop.logs.LogFilter;
import dev.stationmaster.desktop.logs.LogRecord;
import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.desktop.task.TaskRunner;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import org.jspecify.annotations.Nullable;

/// The newest log records that match a filter.
public final class LogsModel extends LiveModel<LogsModel.Page> {
    static final int RECORDS_MAX = 2_000;

    /// Oldest first.
    public record Page(List<LogRecord> records, List<String> processes) {}

    /// Accumulates what a feed delivers, so that a response that is discarded loses nothing.
    private static final class Tail {
        private final LogFeed feed;
        private List<LogRecord> records = List.of();

        Tail(LogFeed feed) {
            this.feed = feed;
        }

        synchronized Page read() throws IOException {
            List<LogRecord> added = feed.pollNewest(RECORDS_MAX);
            if (!added.isEmpty()) {
                records = Stream.concat(records.stream(), added.stream())
                        .sorted(Comparator.comparingLong(LogRecord::atMillis))
                        .skip(Math.max(0, records.size() + added.size() - RECORDS_MAX))
                        .toList();
            }
            return new Page(records, feed.processes());
        }
    }

    private final TroubleshootingLink link;
    private final BooleanProperty following = new SimpleBooleanProperty(true);
    private LogFilter filter = LogFilter.ALL;
    private @Nullable Tail tail;

    public LogsModel(TroubleshootingLink link, TaskRunner runner, Clock clock) {
        super(runner, clock);
        this.link = link;
    }

    BooleanProperty followingProperty() {
        return following;
    }

    Optional<Path> directory() {
        return link.logDirectory();
    }

    long nowMillis() {
        return clock().millis();
    }

    void filter(LogFilter next) {
        filter = next;
        tail = null;
        restart();
    }

    @Override
    protected BackgroundTask.Work<Page> request() {
        Optional<Page> shown = state().best();
        if (!following.get() && shown.isPresent()) {
            return _ -> shown.get();
        }
        LogFilter asked = filter;
        Tail current = tail == null ? new Tail(link.logs(asked)) : tail;
        tail = current;
        return _ -> current.read();
    }

    @Override
    protected ViewState.@Nullable Reason emptiness(Page page) {
        if (!page.records().isEmpty()) {
            return null;
        }
        return page.processes().isEmpty() && filter.processes().isEmpty()
                ? ViewState.Reason.NONE_EXIST
                : ViewState.Reason.NONE_MATCH;
    }
}
