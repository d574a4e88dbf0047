package dev.stationmaster.desktop.feature.order;

import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.live.LiveModel;
import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.desktop.task.TaskRunner;
import dev.stationmaster.gateway.contract.JourneyView;
import java.time.Clock;
import java.util.function.Supplier;

/// What became of one message, live.
public final class JourneyModel extends LiveModel<JourneyView> {
    private final String station;
    private final int partition;
    private final long sequence;
    private final Supplier<ConsoleLink> link;

    public JourneyModel(
            String station, int partition, long sequence, Supplier<ConsoleLink> link, TaskRunner runner, Clock clock) {
        super(runner, clock);
        this.station = station;
        this.partition = partition;
        this.sequence = sequence;
        this.link = link;
    }

    public String station() {
        return station;
    }

    public int partition() {
        return partition;
    }

    public long sequence() {
        return sequence;
    }

    @Override
    protected BackgroundTask.Work<JourneyView> request() {
        ConsoleLink cluster = link.get();
        return progress -> cluster.journey(station, partition, sequence);
    }
}
