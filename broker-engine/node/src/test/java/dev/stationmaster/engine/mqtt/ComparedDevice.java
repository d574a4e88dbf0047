package dev.stationmaster.engine.mqtt;

import static dev.stationmaster.engine.mqtt.MqttTestClient.numbers;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.mqtt.ComparisonWalk.Event;
import dev.stationmaster.engine.mqtt.ExpectedMessages.Message;
import io.netty.handler.codec.mqtt.MqttMessageBuilders;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.locks.LockSupport;

/// One client ID on both brokers. Each operation runs on Mosquitto first, and then on the cluster. When a kill costs it
/// its connection, it connects to the next node and continues, as a real client does.
final class ComparedDevice implements AutoCloseable {
    private final String id;
    private final ComparisonWalk walk;
    private final ExpectedMessages expected;
    private final ComparisonClient reference;
    private final ComparisonClient client;
    private final Set<String> filters = new TreeSet<>();
    private State state = State.OFFLINE;
    private Session session = Session.CLEAN;
    private boolean isV5;
    private int node;

    private enum State {
        ONLINE,

        /// Connected, but what the brokers send is lost, as on a half-open connection.
        UNREACHABLE,
        OFFLINE
    }

    enum Session {
        CLEAN,
        RESUMED,

        /// Persistent, and replaces the stored one; only in version 5.
        REPLACED
    }

    private interface Operation {
        void run() throws IOException;
    }

    ComparedDevice(String id, ComparisonWalk walk) {
        this.id = id;
        this.walk = walk;
        this.expected = new ExpectedMessages(walk::mayRepeat);
        this.reference = new ComparisonClient(this::onReferenceMessage);
        this.client = new ComparisonClient(this::onMessage);
    }

    private void onReferenceMessage(Message message) {
        if (!walk.isDeletedWithStation(message)) {
            expected.require(message);
        }
    }

    private void onMessage(Message message) {
        int duplicates = expected.duplicates();
        walk.note(id + " receives " + message);
        expected.accept(message);
        if (expected.duplicates() == duplicates) {
            walk.count(Event.MESSAGES);
        } else {
            walk.count(Event.DUPLICATES);
        }
    }

    boolean isOnline() {
        return state == State.ONLINE;
    }

    boolean isPersistent() {
        return session != Session.CLEAN;
    }

    boolean isUnreachable() {
        return state == State.UNREACHABLE;
    }

    List<String> filters() {
        return List.copyOf(filters);
    }

    /// Whether its session collects the topic's messages for a later connection.
    boolean collects(String topic) {
        return isPersistent()
                && !isOnline()
                && filters.stream().anyMatch(filter -> TopicFilter.parse(filter).matches(topic));
    }

    /// The cluster may deliver this message with QoS 0, although Mosquitto does not.
    void allowAtQos0(Message published) {
        expected.allow(new Message(published.topic(), published.text(), 0, false));
    }

    /// Takes the session over if the device is connected.
    void connect(Session kind, boolean usesV5, int toNode) throws IOException {
        compare();
        walk.note(id + " connects to node " + toNode + ", " + kind + (usesV5 ? ", version 5" : ", version 3.1.1"));
        if (state != State.OFFLINE) {
            walk.count(Event.TAKEOVERS);
            if (!isPersistent()) {
                // Mosquitto 2.0 would hand a session that ends with its connection over to the next.
                reference.disconnect(true);
            }
        }
        session = kind;
        isV5 = usesV5;
        node = toNode;
        state = State.ONLINE;
        boolean isPresent = reference.connect(walk.mosquittoPort(), connectPacket());
        if (!isPresent) {
            filters.clear();
        }
        readReference();
        connectToCluster(isPresent);
        session = isPersistent() ? Session.RESUMED : Session.CLEAN;
    }

    private MqttMessageBuilders.ConnectBuilder connectPacket() {
        MqttMessageBuilders.ConnectBuilder connect = isV5
                ? MqttTestClient.v5(id).properties(numbers(PropertyIds.SESSION_EXPIRY, isPersistent() ? 3600 : 0))
                : MqttTestClient.v3(id);
        return connect.username(walk.user()).cleanSession(session != Session.RESUMED);
    }

    private void connectToCluster(boolean isPresent) throws IOException {
        long deadline = System.nanoTime() + ComparisonCluster.RECOVERY_TIMEOUT.toNanos();
        for (boolean isRetry = false; ; isRetry = true) {
            try {
                boolean wasPresent = client.connect(walk.cluster().mqttPort(node), connectPacket());
                // An attempt without a response may have created it.
                if (isPresent || !isRetry || session != Session.RESUMED) {
                    assertThat(wasPresent).as("session of %s is present", id).isEqualTo(isPresent);
                }
                return;
            } catch (IOException e) {
                onConnectionLost(e);
                if (System.nanoTime() > deadline) {
                    throw e;
                }
                LockSupport.parkNanos(ComparisonCluster.RETRY_BACKOFF.toNanos());
            }
        }
    }

    void disconnect(boolean sendsPacket) throws IOException {
        compare();
        walk.note(id + (sendsPacket ? " disconnects" : " is cut off"));
        boolean mayBeClosed = isUnreachable();
        state = State.OFFLINE;
        reference.disconnect(sendsPacket);
        try {
            client.disconnect(sendsPacket);
        } catch (IOException e) {
            if (!mayBeClosed || e instanceof SocketTimeoutException) {
                onConnectionLost(e);
            }
        }
    }

    void becomeUnreachable() throws IOException {
        compare();
        walk.note(id + " becomes unreachable");
        state = State.UNREACHABLE;
    }

    void subscribe(String filter, int qos) throws IOException {
        compare();
        walk.note(id + " subscribes to " + filter + " with QoS " + qos);
        filters.add(filter);
        reference.subscribe(filter, qos);
        readReference();
        List<Message> retained = expected.missing();
        while (!tryOnCluster(() -> client.subscribe(filter, qos)) && isPersistent()) {
            // Each SUBSCRIBE gets the retained messages.
            retained.forEach(expected::allow);
        }
        // A retained message that is replaced before it was sent is never sent.
        compare();
    }

    void unsubscribe(String filter) throws IOException {
        compare();
        walk.note(id + " unsubscribes from " + filter);
        filters.remove(filter);
        reference.unsubscribe(filter);
        boolean isDone = false;
        while (!isDone) {
            isDone = tryOnCluster(() -> client.unsubscribe(filter));
        }
    }

    void publish(Message message) throws IOException {
        walk.note(id + " publishes " + message);
        reference.publish(message);
        readReference();
        while (!tryOnCluster(() -> client.publish(message))) {
            if (message.qos() < 2 || !isPersistent()) {
                walk.onPublishedAgain(message);
            }
        }
    }

    /// Waits until the cluster has sent this device all that Mosquitto has.
    void compare() throws IOException {
        boolean isDone = !isOnline();
        while (!isDone) {
            readReference();
            isDone =
                    tryOnCluster(() -> client.readUntil(() -> expected.missing().isEmpty()));
        }
    }

    /// A deletion disconnects a persistent session that leaves older messages of the default station unacknowledged.
    void acknowledgeOlderMessages() throws IOException {
        if (isOnline() && isPersistent()) {
            readReference();
            if (client.awaitsRelease() || !expected.missing().stream().allMatch(walk::isInStation)) {
                compare();
            }
        }
    }

    /// Mosquitto has one thread, so it has sent everything before it responds to a ping.
    private void readReference() throws IOException {
        reference.readUntil(() -> true);
    }

    /// @return false if the connection was lost; the device then has a new one
    private boolean tryOnCluster(Operation operation) throws IOException {
        try {
            operation.run();
            return true;
        } catch (IOException e) {
            onConnectionLost(e);
        }
        walk.count(Event.LOST_CONNECTIONS);
        if (isPersistent()) {
            expected.waive(message -> message.qos() == 0);
        } else {
            expected.waive(_ -> true);
            filters.clear();
            reference.connect(walk.mosquittoPort(), connectPacket());
        }
        connectToCluster(isPersistent());
        return false;
    }

    private void onConnectionLost(IOException cause) {
        if (cause instanceof SocketTimeoutException || !walk.cluster().hasFaults()) {
            throw new AssertionError(
                    id + " on node " + node + " waits for " + expected.missing() + ": " + cause, cause);
        }
        walk.note(id + " loses node " + node + ": " + cause);
        client.close();
        node = node % walk.cluster().size() + 1;
    }

    @Override
    public void close() {
        reference.close();
        client.close();
    }
}
