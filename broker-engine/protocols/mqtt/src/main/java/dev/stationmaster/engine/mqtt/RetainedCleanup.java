package dev.stationmaster.engine.mqtt;

import dev.stationmaster.engine.stationclient.BlockingCalls;
import dev.stationmaster.engine.stationclient.StationClient;
import dev.stationmaster.engine.stationclient.StationException;
import dev.stationmaster.engine.stationclient.StationServices;
import dev.stationmaster.engine.stationclient.TopicAddress;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Deletes the retained messages that were published into a station when that station is deleted. Thread-safe.
///
/// Only a station that this process has seen counts as deleted: a restore gives stations new IDs, and a node may not
/// have heard of a new one yet.
final class RetainedCleanup {
    private static final Logger LOG = LoggerFactory.getLogger(RetainedCleanup.class);

    private final RetainedMessages retained;
    private final StationClient node;

    /// The names, by ID, of the stations that exist or whose retained messages still do.
    private final Map<Long, String> seen = new ConcurrentHashMap<>();

    private final Set<Long> inProgress = ConcurrentHashMap.newKeySet();

    private volatile Mark latest = new Mark(0, "");

    /// A point in the sequence of completed cleanups. Marks link forward only, so those that no reader needs are freed.
    static final class Mark {
        private final long stationId;
        private final String station;
        private volatile @Nullable Mark next;

        private Mark(long stationId, String station) {
            this.stationId = stationId;
            this.station = station;
        }

        /// Compares the name too, because a restored record can have the ID of another station.
        private boolean isFollowedByCleanupOf(MessagePosition position) {
            for (Mark later = next; later != null; later = later.next) {
                if (position.isIn(later.stationId, later.station)) {
                    return true;
                }
            }
            return false;
        }
    }

    RetainedCleanup(StationServices stations, RetainedMessages retained) {
        this.retained = retained;
        this.node = stations.openDetached("", ApplicationMessage.PROTOCOL, "mqtt-retained");
    }

    void start() {
        node.executor().execute(() -> {
            node.watchStations(this::onStationsChanged);
            onStationsChanged();
        });
    }

    private void onStationsChanged() {
        node.readableStations().forEach(station -> note(station.id(), station.name()));
        check();
    }

    /// For a station that this node has just published to. The default station is left out, so that it can be created
    /// again with other settings.
    void note(long stationId, String name) {
        if (!name.equals(TopicAddress.DEFAULT_STATION)) {
            seen.putIfAbsent(stationId, name);
        }
    }

    /// Call before reading records, for [#isDeleted].
    Mark mark() {
        return latest;
    }

    /// Whether the message's record is about to be deleted, or has been deleted since it was read.
    boolean isDeleted(MessagePosition position, Mark beforeRead) {
        boolean isPending = position.station().equals(seen.get(position.stationId()))
                && isGone(position.stationId(), position.station());
        return isPending || beforeRead.isFollowedByCleanupOf(position);
    }

    /// In this order, [#isDeleted] always finds the station in one of the two places.
    private synchronized void onCompleted(long stationId, String name) {
        Mark completed = new Mark(stationId, name);
        latest.next = completed;
        latest = completed;
        seen.remove(stationId);
    }

    private boolean isGone(long stationId, String name) {
        return node.station(name).filter(station -> station.id() == stationId).isEmpty();
    }

    /// Starts what is due, or has failed before.
    void check() {
        seen.forEach((id, name) -> {
            if (isGone(id, name) && inProgress.add(id)) {
                BlockingCalls.run(() -> retained.deleteOf(id, name)).whenComplete((_, failure) -> {
                    if (failure == null) {
                        onCompleted(id, name);
                    } else {
                        String reason = StationException.of(failure).getMessage();
                        LOG.debug("Failed to delete the retained messages of {}; will retry: {}", name, reason);
                    }
                    inProgress.remove(id);
                });
            }
        });
    }
}
