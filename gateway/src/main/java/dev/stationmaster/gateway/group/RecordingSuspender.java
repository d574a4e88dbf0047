package dev.stationmaster.gateway.group;

import dev.stationmaster.engine.contract.DeliveryEvents;
import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.broker.BrokerException;
import dev.stationmaster.gateway.broker.BrokerLink;
import dev.stationmaster.gateway.contract.OrderView;
import dev.stationmaster.gateway.watch.StationFigures;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Stops leaders from recording the stations whose mode is not `always`. Leaders do not store the mode: a suspension is
/// a lease, and each renewal also reaches new leaders. Used by one thread.
final class RecordingSuspender {
    private static final Logger LOG = LoggerFactory.getLogger(RecordingSuspender.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final long LEASE_MILLIS = 120_000;

    private final BrokerLink link;
    private Set<String> suspended = Set.of();

    RecordingSuspender(BrokerLink link) {
        this.link = link;
    }

    void renew(List<StationFigures> stations, Function<StationsReply.Station, OrderView.Recording> modes) {
        Set<String> next = new HashSet<>();
        for (StationFigures station : stations) {
            boolean isSuspended = modes.apply(station.facts()) != OrderView.Recording.ALWAYS;
            if (isSuspended || suspended.contains(station.name())) {
                boolean isSent = send(station, isSuspended ? LEASE_MILLIS : 0);
                if (isSuspended || !isSent) {
                    next.add(station.name());
                }
            }
        }
        suspended = next;
    }

    /// @return whether all leaders responded
    private boolean send(StationFigures station, long suspendMillis) {
        byte[] request = Json.bytes(new DeliveryEvents(0, 1, 1, suspendMillis));
        boolean isSent = true;
        for (StationsReply.Partition partition : station.facts().partitionList()) {
            try {
                link.request(DeliveryEvents.SUBJECTS + partition.stream(), request, TIMEOUT);
            } catch (BrokerException e) {
                LOG.debug("Failed to send the recording mode to {}: {}", partition.stream(), e.toString());
                isSent = false;
            }
        }
        return isSent;
    }
}
