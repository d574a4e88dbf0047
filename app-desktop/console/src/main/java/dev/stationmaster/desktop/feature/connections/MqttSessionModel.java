package dev.stationmaster.desktop.feature.connections;

import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.live.LiveModel;
import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.desktop.task.TaskRunner;
import dev.stationmaster.engine.contract.MqttSessionDetails;
import dev.stationmaster.engine.contract.MqttSessionRequests;
import java.time.Clock;
import java.util.function.Supplier;

/// One MQTT session with a page of its topic filters.
public final class MqttSessionModel extends LiveModel<MqttSessionModel.Page> {
    private final Supplier<ConsoleLink> link;
    private final String clientId;
    private String filter = "";
    private int offset;

    public record Page(MqttSessionDetails details, int offset) {}

    public MqttSessionModel(Supplier<ConsoleLink> link, String clientId, TaskRunner runner, Clock clock) {
        super(runner, clock);
        this.link = link;
        this.clientId = clientId;
    }

    String clientId() {
        return clientId;
    }

    void select(String nextFilter) {
        filter = nextFilter;
        turnTo(0);
    }

    void turnTo(int nextOffset) {
        offset = nextOffset;
        askAgain();
    }

    @Override
    protected BackgroundTask.Work<Page> request() {
        ConsoleLink cluster = link.get();
        MqttSessionRequests.Query query = new MqttSessionRequests.Query(clientId, filter, offset, PageBar.PAGE_SIZE);
        return _ -> new Page(cluster.mqttSession(query), query.offset());
    }

    @Override
    protected Page received(Page page) {
        if (offset > 0 && offset >= page.details().matchingFilters()) {
            turnTo(PageBar.lastOffset(page.details().matchingFilters()));
        }
        return page;
    }
}
