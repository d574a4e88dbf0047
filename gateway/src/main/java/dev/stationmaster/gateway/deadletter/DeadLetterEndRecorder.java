package dev.stationmaster.gateway.deadletter;

import dev.stationmaster.engine.contract.DispositionUpdate;
import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.engine.contract.StationsRequest;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.broker.BrokerException;
import dev.stationmaster.gateway.broker.BrokerLink;
import dev.stationmaster.metadata.DeadLetterSequences;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Tells the leaders of streams that dead letters were dropped, restored or resent to a station. If that fails, the
/// request still succeeds, and the messages keep their earlier disposition. Thread-safe; blocks.
public record DeadLetterEndRecorder(BrokerLink link) {
    private static final Logger LOG = LoggerFactory.getLogger(DeadLetterEndRecorder.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    void onDropped(List<DeadLetterSequences> letters) {
        send(letters, "dropped");
    }

    void onRestored(List<DeadLetterSequences> letters) {
        send(letters, "dead-lettered");
    }

    public void onRepublished(List<DeadLetterSequences> letters) {
        send(letters, "republished");
    }

    private void send(List<DeadLetterSequences> letters, String disposition) {
        Set<Long> unreachable = new HashSet<>();
        for (DeadLetterSequences each : letters) {
            if (unreachable.contains(each.streamId())) {
                continue;
            }
            try {
                findStation(each.station()).stream()
                        .flatMap(station -> station.partitionList().stream())
                        .filter(partition -> partition.streamId().equals(Long.toString(each.streamId())))
                        .forEach(partition -> send(partition, each, disposition));
            } catch (BrokerException e) {
                unreachable.add(each.streamId());
                LOG.warn(
                        "Failed to record dead letters of station {} as {}: {}", each.station(), disposition, e.text());
            }
        }
    }

    private List<StationsReply.Station> findStation(String name) {
        byte[] reply = link.request(StationsRequest.SUBJECT, Json.bytes(StationsRequest.one(name)), TIMEOUT);
        return Json.read(reply, StationsReply.class).stations();
    }

    private void send(StationsReply.Partition partition, DeadLetterSequences letters, String disposition) {
        new DispositionUpdate(letters.consumer(), disposition, letters.sequences())
                .split()
                .forEach(part ->
                        link.request(DispositionUpdate.SUBJECTS + partition.stream(), Json.bytes(part), TIMEOUT));
    }
}
