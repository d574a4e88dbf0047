package dev.stationmaster.desktop.link;

import dev.stationmaster.gateway.contract.DeadLetterQueuesView;
import dev.stationmaster.gateway.contract.JobView;
import dev.stationmaster.gateway.contract.ReplayRequest;
import dev.stationmaster.gateway.contract.ReplayUpload;
import java.util.Optional;

/// Replays, and the AMQP dead-letter queues that they can empty. The methods block.
public interface ReplaysLink {
    /// Starts a job, or previews it if the request is a dry run.
    JobView start(ReplayRequest request);

    JobView job(long id);

    /// Why the job's first failed message was not sent.
    Optional<String> firstFailure(long job);

    void upload(String id, ReplayUpload part);

    /// @param station `""` for all
    DeadLetterQueuesView deadLetterQueues(String station);
}
