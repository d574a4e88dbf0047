package dev.stationmaster.desktop.feature.connections;

import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.live.LiveModel;
import dev.stationmaster.desktop.live.ViewState;
import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.desktop.task.TaskRunner;
import dev.stationmaster.gateway.contract.MqttSessionsView;
import java.time.Clock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A page of the MQTT sessions that match a filter. The gateway filters and sorts.
public final class MqttSessionsModel extends LiveModel<MqttSessionsModel.Page> {
    private final Supplier<ConsoleLink> link;
    private final boolean isPermitted;
    private String filter;
    private MqttSessionsView.Order order = MqttSessionsView.Order.ID;
    private int offset;

    public record Page(MqttSessionsView view, int offset) {}

    /// @param isPermitted whether the user may list sessions; otherwise the model stays empty
    public MqttSessionsModel(
            Supplier<ConsoleLink> link, String filter, boolean isPermitted, TaskRunner runner, Clock clock) {
        super(runner, clock);
        this.link = link;
        this.filter = filter;
        this.isPermitted = isPermitted;
    }

    boolean isPermitted() {
        return isPermitted;
    }

    String filter() {
        return filter;
    }

    void select(String nextFilter, MqttSessionsView.Order nextOrder) {
        filter = nextFilter;
        order = nextOrder;
        turnTo(0);
    }

    void turnTo(int nextOffset) {
        offset = nextOffset;
        askAgain();
    }

    @Override
    protected BackgroundTask.Work<Page> request() {
        ConsoleLink cluster = link.get();
        String askedFilter = filter;
        MqttSessionsView.Order askedOrder = order;
        int askedOffset = offset;
        return _ -> new Page(
                isPermitted
                        ? cluster.mqttSessions(askedFilter, askedOrder, askedOffset, PageBar.PAGE_SIZE)
                        : MqttSessionsView.NONE,
                askedOffset);
    }

    @Override
    protected Page received(Page page) {
        if (offset > 0 && offset >= page.view().matching()) {
            turnTo(PageBar.lastOffset(page.view().matching()));
        }
        return page;
    }

    @Override
    protected ViewState.@Nullable Reason emptiness(Page page) {
        if (page.view().matching() > 0) {
            return null;
        }
        return page.view().total() == 0 ? ViewState.Reason.NONE_EXIST : ViewState.Reason.NONE_MATCH;
    }
}
