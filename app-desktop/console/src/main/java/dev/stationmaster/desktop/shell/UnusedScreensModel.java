package dev.stationmaster.desktop.shell;

import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.link.LinkException;
import dev.stationmaster.desktop.live.LiveModel;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.place.Place.Entry;
import dev.stationmaster.desktop.place.SidebarSection;
import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.desktop.task.TaskRunner;
import dev.stationmaster.engine.contract.ExchangeGraph;
import dev.stationmaster.gateway.contract.ConnectionsView;
import java.time.Clock;
import java.util.EnumSet;
import java.util.List;
import javafx.collections.FXCollections;
import javafx.collections.ObservableSet;

/// The screens below Stations that the sidebar leaves out, until the cluster has something to show on them or the user
/// opens them. Its state lists those that the last request found in use.
final class UnusedScreensModel extends LiveModel<List<Entry>> {
    private static final String MQTT_STATION = "mqtt";

    private final Session session;
    private final ObservableSet<Entry> entries =
            FXCollections.observableSet(EnumSet.copyOf(SidebarSection.STATIONS.children()));

    UnusedScreensModel(Session session, TaskRunner runner) {
        super(runner, Clock.systemUTC());
        this.session = session;
    }

    ObservableSet<Entry> entries() {
        return entries;
    }

    /// Sends no request unless the sidebar could show the result at this place.
    void maybeRefresh(Place place) {
        entries.remove(place.entry());
        if (session.connected() && !entries.isEmpty() && SidebarSection.of(place.entry()) == SidebarSection.STATIONS) {
            refresh();
        }
    }

    @Override
    protected BackgroundTask.Work<List<Entry>> request() {
        ConsoleLink link = session.link();
        boolean manages = session.rights().manages();
        List<Entry> candidates = List.copyOf(entries);
        return _ -> candidates.stream()
                .filter(entry -> isUsed(entry, link, manages))
                .toList();
    }

    @Override
    protected List<Entry> received(List<Entry> used) {
        used.forEach(entries::remove);
        return used;
    }

    private static boolean isUsed(Entry entry, ConsoleLink link, boolean manages) {
        try {
            return switch (entry) {
                case TOPICS -> usesMqtt(link, manages);
                case EXCHANGES -> usesAmqp(link.exchanges().graph(ExchangeGraph.DEFAULT_VHOST, ""));
                case BUCKETS -> !link.buckets().list().buckets().isEmpty();
                case SCHEMAS -> !link.schemas().schemas().isEmpty();
                default -> true;
            };
        } catch (LinkException _) {
            // The screen stays behind More, and reports the failure when it is opened.
            return false;
        }
    }

    /// Asking for the topics would make the gateway index them.
    private static boolean usesMqtt(ConsoleLink link, boolean manages) {
        return link.stations().stations().stream().anyMatch(row -> row.name().equals(MQTT_STATION))
                || !link.mqttSessionNames("").clientIds().isEmpty()
                || (manages
                        && !link.connections()
                                .list("mqtt", ConnectionsView.Order.NEWEST)
                                .connections()
                                .isEmpty());
    }

    private static boolean usesAmqp(ExchangeGraph graph) {
        return graph.vhosts().size() > 1
                || !graph.queues().isEmpty()
                || graph.exchanges().stream().anyMatch(exchange -> !exchange.builtIn());
    }
}
