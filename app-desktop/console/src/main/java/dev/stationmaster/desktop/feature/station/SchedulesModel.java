package dev.stationmaster.desktop.feature.station;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.live.LiveModel;
import dev.stationmaster.desktop.live.ViewState;
import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.desktop.task.TaskRunner;
import dev.stationmaster.gateway.contract.MessagePlace;
import dev.stationmaster.gateway.contract.MessagesView.Message;
import dev.stationmaster.gateway.contract.SchedulesView;
import java.time.Clock;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// One page of the pending schedules of a station.
final class SchedulesModel extends LiveModel<SchedulesModel.Page> {
    static final int PAGE_SIZE = 100;

    record Page(int offset, SchedulesView view) {
        /// Whether the gateway can list schedules after this page.
        boolean hasNext() {
            return offset + PAGE_SIZE < Math.min(view.total(), SchedulesView.DEPTH_MAX);
        }
    }

    private final String station;
    private final Supplier<ConsoleLink> link;
    private int offset;

    SchedulesModel(String station, Supplier<ConsoleLink> link, TaskRunner runner, Clock clock) {
        super(runner, clock);
        this.station = station;
        this.link = link;
    }

    String station() {
        return station;
    }

    /// Moves forward from the page that is shown, or back if `pages` is negative.
    void turn(int pages) {
        int shown = state().best().map(Page::offset).orElse(0);
        offset = Math.clamp(shown + (long) pages * PAGE_SIZE, 0, SchedulesView.DEPTH_MAX - PAGE_SIZE);
        askAgain();
    }

    void loadMessage(MessagePlace place, Consumer<Message> onLoaded, Consumer<Exception> onFailure) {
        ConsoleLink cluster = link.get();
        runner().run(BackgroundTask.quiet("scheduled message", _ -> cluster.scheduledMessage(station, place))
                .onSuccess(onLoaded)
                .onFailure(onFailure));
    }

    void send(MessagePlace place, Consumer<SchedulesView.Sent> onSent, Consumer<Exception> onFailure) {
        ConsoleLink cluster = link.get();
        once("send " + place.written(), _ -> cluster.sendSchedule(station, place), onSent, onFailure);
    }

    void cancel(MessagePlace place, Runnable onDone, Consumer<Exception> onFailure) {
        ConsoleLink cluster = link.get();
        once(
                "cancel " + place.written(),
                _ -> {
                    cluster.cancelSchedule(station, place);
                    return place;
                },
                _ -> onDone.run(),
                onFailure);
    }

    /// Falls back to the last page when the schedules of the requested one are gone.
    @Override
    protected BackgroundTask.Work<Page> request() {
        ConsoleLink cluster = link.get();
        int requested = offset;
        return _ -> {
            SchedulesView view = cluster.schedules(station, requested, PAGE_SIZE);
            if (requested == 0 || requested < view.total()) {
                return new Page(requested, view);
            }
            int last = (int) (Math.max(0, view.total() - 1) / PAGE_SIZE * PAGE_SIZE);
            return new Page(last, cluster.schedules(station, last, PAGE_SIZE));
        };
    }

    @Override
    protected Page received(Page page) {
        if (offset >= page.view().total()) {
            offset = page.offset();
        }
        return page;
    }

    @Override
    protected ViewState.@Nullable Reason emptiness(Page page) {
        return page.view().total() == 0 && page.view().missing().isEmpty() ? ViewState.Reason.NONE_EXIST : null;
    }

    @Override
    protected List<String> missing(Page page) {
        return page.view().missing().stream()
                .map(partition -> t("schedules.partition", partition))
                .toList();
    }
}
