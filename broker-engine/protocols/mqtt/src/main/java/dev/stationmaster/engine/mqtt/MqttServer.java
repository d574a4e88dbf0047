package dev.stationmaster.engine.mqtt;

import dev.stationmaster.engine.protocolserver.ChannelServer;
import dev.stationmaster.engine.protocolserver.ProtocolContext;
import dev.stationmaster.engine.stationclient.Presence;
import dev.stationmaster.engine.stationclient.StationServices;
import io.netty.channel.Channel;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/// Serves MQTT 3.1, 3.1.1 and 5. Thread-safe.
public final class MqttServer implements ChannelServer {
    private final MqttServices services;
    private final SessionSweeper sweeper;
    private final AtomicBoolean isAnnounced = new AtomicBoolean();
    private final DefaultStationSweeper defaultStation;
    private final OfflineGroups offlineGroups;
    private final StationDeletion deletion;

    /// @param startNanos of the node
    MqttServer(ProtocolContext context, String anonymousUser, int inflightMax, long startNanos) {
        StationServices stations = context.stations();

        ClientIdRegistry clients = new ClientIdRegistry(stations);
        RetainedMessages retained =
                new RetainedMessages(stations.table(RetainedMessages.TABLE), MqttLimits.RETAINED_MESSAGES);
        SessionIndex index = new SessionIndex(clients);
        RetainedCleanup cleanup = new RetainedCleanup(stations, retained);
        cleanup.start();
        SharedSubscriptions shares = new SharedSubscriptions(stations, index);
        SessionRecords sessions = new SessionRecords(stations, index, new WillPublisher(stations, retained), shares);
        stations.table(SessionRecords.TABLE).view().observe(index);
        DeletionSteps steps = new DeletionSteps(stations, clients);
        stations.holdTopics(steps::holdOn);
        this.deletion = new StationDeletion(stations, steps, new BacklogSaver(stations, sessions));
        this.services = new MqttServices(
                context,
                anonymousUser,
                inflightMax,
                clients,
                sessions,
                new OrphanedSessions(
                        index,
                        sessions,
                        stations.liveness(),
                        stations.table(SessionRecords.TABLE).view().loaded()),
                retained,
                cleanup,
                steps,
                shares,
                new FilterBudget(),
                new BrokerStatistics(index, retained, startNanos));
        this.defaultStation = new DefaultStationSweeper(stations, index, sessions);
        this.offlineGroups = new OfflineGroups(stations, index, sessions);
        this.sweeper = new SessionSweeper(index, sessions, stations.liveness());
    }

    MqttServices services() {
        return services;
    }

    @Override
    public void accept(Channel channel) {
        announce();
        new MqttConnection(services, channel).install();
    }

    /// As [StationDeletion#run].
    String deleteStation(String name, BooleanSupplier delete) {
        return deletion.run(name, delete);
    }

    /// Not at creation: a server also exists only to sweep the default station, which other protocols use too.
    private void announce() {
        if (isAnnounced.compareAndSet(false, true)) {
            services.stations().presence().enter(Presence.TOPIC_SERVERS);
        }
    }

    @Override
    public void sweep() {
        if (services.stations().table(SessionRecords.TABLE).exists()) {
            announce();
        }
        services.cleanup().check();
        defaultStation.sweep();
        offlineGroups.sweep();
        sweeper.sweep();
    }
}
