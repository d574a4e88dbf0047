package dev.stationmaster.desktop.link;

import dev.stationmaster.desktop.cluster.ClusterException;
import dev.stationmaster.engine.input.HostNames;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.Patience;
import dev.stationmaster.gateway.api.ClusterEndpoints;
import dev.stationmaster.gateway.broker.BrokerException;
import dev.stationmaster.gateway.broker.NatsConnections;
import dev.stationmaster.gateway.contract.ConnectView;
import dev.stationmaster.gateway.sdk.SdkRequests;
import io.nats.client.Connection;
import io.nats.client.Message;
import io.nats.client.Nats;
import io.nats.client.Options;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.function.Predicate;

/// A connection to the brokers that makes producers and members as an SDK does. Confined to its caller.
public final class StationClient implements AutoCloseable {

    /// The next node answers at once when one is killed.
    private static final Duration RECONNECT_WAIT = Duration.ofMillis(200);

    private final Connection connection;
    private final SdkRequests requests;

    private StationClient(Connection connection, String connectionId, String user) {
        this.connection = connection;
        this.requests = new SdkRequests(connectionId, user, connectionId, "stationmaster");
    }

    public static StationClient connect(ApiClient api) throws InterruptedException {
        return connect(api.send(ClusterEndpoints.GET_CONNECTION.call()), api.credentials());
    }

    public static StationClient connect(ConnectView view, Credentials own) throws InterruptedException {
        return connect(view.clients(), own, servers(view, own, _ -> true));
    }

    /// Connects only to the brokers whose address is accepted, also when it reconnects.
    public static StationClient connect(ConnectView view, Credentials own, Predicate<String> addresses)
            throws InterruptedException {
        return connect(view.clients(), own, servers(view, own, addresses).ignoreDiscoveredServers());
    }

    private static StationClient connect(List<String> brokers, Credentials own, Options.Builder servers)
            throws InterruptedException {
        String user = own.user();
        String id = UUID.randomUUID().toString();
        Options.Builder options = servers.userInfo(user, own.password())
                .connectionName(id + "::" + user)
                .connectionTimeout(Patience.READ)
                .reconnectWait(RECONNECT_WAIT)
                .errorListener(new io.nats.client.ErrorListener() {});
        try {
            return new StationClient(
                    NatsConnections.connect(
                            options,
                            Thread.ofPlatform().name("broker-reader").daemon().factory()),
                    id,
                    user);
        } catch (IOException cause) {
            throw ClusterException.failed(
                    "SM-BROKER",
                    "failed to connect to any broker of " + brokers + " as " + user + ": " + cause.getMessage());
        }
    }

    /// @param brokers `host:port` of each node
    public static StationClient connectWithoutTls(List<String> brokers, Credentials own) throws InterruptedException {
        return connect(brokers, own, serversWithoutTls(brokers));
    }

    private static Options.Builder serversWithoutTls(List<String> brokers) {
        return new Options.Builder()
                .servers(brokers.stream()
                        .map(broker -> broker.contains("://") ? broker : "nats://" + broker)
                        .toArray(String[]::new));
    }

    private static Options.Builder servers(ConnectView view, Credentials own, Predicate<String> addresses) {
        if (view.tls() == null) {
            return serversWithoutTls(view.clients().stream().filter(addresses).toList());
        }
        return new Options.Builder()
                .servers(view.clients().stream()
                        .filter(addresses)
                        .map(client -> "tls://" + tlsAddress(client, view, own))
                        .toArray(String[]::new))
                // The mode that both resolves a name and keeps it for the certificate check.
                .hostnameResolveMode(Options.HostnameResolveMode.HappyEyeballs)
                .ignoreDiscoveredServers()
                .sslContext(own.tls().clientContext());
    }

    /// A broker on the gateway's machine has the gateway's certificate, so it is called by the gateway's name.
    private static String tlsAddress(String client, ConnectView view, Credentials own) {
        int colon = client.lastIndexOf(':');
        String host = client.substring(0, colon).replace("[", "").replace("]", "");
        return HostNames.isLoopback(host) || host.equals(view.host())
                ? own.api().getHost() + client.substring(colon)
                : client;
    }

    /// To servers that may know no stations.
    public static StationClient plain(Options options) throws IOException, InterruptedException {
        return new StationClient(Nats.connect(options), "", "");
    }

    public Connection connection() {
        return connection;
    }

    public String connectionId() {
        return requests.connectionId();
    }

    /// Makes the producer, and the station where there is none.
    ///
    /// @return the station's partitions
    public List<Integer> createProducer(String station, String name) throws InterruptedException {
        return partitions(ask(requests.createProducer(station, name)));
    }

    public void destroyProducer(String station, String name) throws InterruptedException {
        ask(requests.destroyProducer(station, name));
    }

    /// When a new group gets a message again that it did not acknowledge, and how often at most.
    public record Redelivery(Duration after, int deliveriesMax) {
        private static final int USUAL_MAX = 10;

        public static Redelivery after(Duration ackWait) {
            return new Redelivery(ackWait, USUAL_MAX);
        }
    }

    /// Makes a member of the group, and the group where there is none. An existing group keeps its settings.
    ///
    /// @return the station's partitions
    public List<Integer> createMember(
            String station, String name, String group, boolean fromNewest, Redelivery redelivery)
            throws InterruptedException {
        return partitions(ask(
                requests.createConsumer(station, name, group, fromNewest, redelivery.after, redelivery.deliveriesMax)));
    }

    public static String stream(String station, int partition) {
        return internal(station) + "$" + partition;
    }

    public static String subject(String station, int partition) {
        return stream(station, partition) + ".final";
    }

    public static String internal(String name) {
        return name.toLowerCase(Locale.ROOT).replace('.', '#');
    }

    @Override
    public void close() {
        try {
            connection.close();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private byte[] ask(SdkRequests.Request request) throws InterruptedException {
        Message reply = connection.request(request.subject(), Json.bytes(request.body()), Patience.CHANGE);
        if (reply == null) {
            throw ClusterException.failed(
                    "SM-BROKER",
                    "the broker did not respond to " + request.subject() + " within " + Patience.CHANGE.toSeconds()
                            + " s");
        }
        return reply.getData();
    }

    private static List<Integer> partitions(byte[] reply) {
        try {
            return SdkRequests.partitions(SdkRequests.parse(reply));
        } catch (BrokerException e) {
            throw ClusterException.failed("SM-BROKER", e.text().replaceFirst("^memphis: ", ""));
        }
    }
}
