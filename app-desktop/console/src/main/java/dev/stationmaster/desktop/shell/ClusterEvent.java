package dev.stationmaster.desktop.shell;

import javafx.event.Event;
import javafx.event.EventType;

/// Asks the window, which outlives the shell of each cluster, to change the cluster.
public final class ClusterEvent extends Event {
    public static final EventType<ClusterEvent> SHOW_LIST = new EventType<>(Event.ANY, "CLUSTER_SHOW_LIST");
    public static final EventType<ClusterEvent> RECONNECT = new EventType<>(Event.ANY, "CLUSTER_RECONNECT");
    public static final EventType<ClusterEvent> EDIT_NETWORK = new EventType<>(Event.ANY, "CLUSTER_EDIT_NETWORK");

    public ClusterEvent(EventType<ClusterEvent> type) {
        super(type);
    }
}
