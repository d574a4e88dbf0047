package dev.stationmaster.desktop.preview;

import dev.stationmaster.desktop.link.ReplaysLink;
import dev.stationmaster.gateway.contract.DeadLetterQueuesView;
import dev.stationmaster.gateway.contract.JobView;
import dev.stationmaster.gateway.contract.ReplayRequest;
import dev.stationmaster.gateway.contract.ReplayUpload;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/// The replays of a [PreviewLink], which are done at once.
public final class PreviewReplays implements ReplaysLink {
    public final List<ReplayRequest> started = new CopyOnWriteArrayList<>();
    public volatile DeadLetterQueuesView queues = DeadLetterQueuesView.NONE;

    @Override
    public JobView start(ReplayRequest request) {
        if (!Boolean.TRUE.equals(request.dryRun())) {
            started.add(request);
        }
        return job(1);
    }

    @Override
    public JobView job(long id) {
        return new JobView(
                id,
                ReplayRequest.KIND,
                "orders",
                JobView.State.DONE,
                200,
                200,
                0,
                0,
                0,
                "Replay 200 messages.",
                "root",
                0,
                0);
    }

    @Override
    public Optional<String> firstFailure(long job) {
        return Optional.empty();
    }

    @Override
    public void upload(String id, ReplayUpload part) {}

    @Override
    public DeadLetterQueuesView deadLetterQueues(String station) {
        return station.isEmpty() ? queues : queues.of(station);
    }
}
