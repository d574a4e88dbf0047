package dev.stationmaster.desktop.rabbitmq;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.GetResponse;
import com.rabbitmq.client.ShutdownSignalException;
import com.rabbitmq.client.impl.DefaultExceptionHandler;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// One connection with one channel to one broker. Both are opened on demand, also after an error.
///
/// Confined to the scenario's thread, except for what the connection's reader records under this object's lock.
final class ScenarioClient implements AutoCloseable {
    static final String ERROR = "error ";
    private static final int RPC_TIMEOUT_MILLIS = 120_000;

    /// A request, which returns the broker's response as text.
    interface Request {
        String send(ScenarioClient client) throws IOException, TimeoutException, InterruptedException;
    }

    /// A message that the client has to settle. `source` is the consumer tag, or empty after `basic.get`.
    record Unsettled(String queue, String source, int step, String message, long deliveryTag) {}

    private final ConnectionFactory factory = new ConnectionFactory();
    private final String prefix;
    private final String name;
    private final Map<String, List<String>> events = new TreeMap<>();
    private final List<Unsettled> arrived = new ArrayList<>();
    private final List<Unsettled> unsettled = new ArrayList<>();
    private final ConcurrentSkipListMap<Long, String> confirms = new ConcurrentSkipListMap<>();
    private int step;
    private boolean isTransactional;
    private boolean hasConsumed;
    private @Nullable Socket socket;
    private @Nullable Connection connection;
    private @Nullable Channel channel;

    /// @param prefix precedes the names of all queues and exchanges, and is removed from results
    ScenarioClient(URI broker, String prefix, String name) {
        this.prefix = prefix;
        this.name = name;
        try {
            factory.setUri(broker);
        } catch (GeneralSecurityException e) {
            throw new IllegalArgumentException("Not an AMQP URL: " + broker, e);
        }
        factory.setAutomaticRecoveryEnabled(false);
        factory.setRequestedHeartbeat(0);
        factory.setHandshakeTimeout(RPC_TIMEOUT_MILLIS);
        factory.setChannelRpcTimeout(RPC_TIMEOUT_MILLIS);
        factory.setSharedExecutor(new CallerRunsExecutor());
        factory.setExceptionHandler(new DefaultExceptionHandler() {
            @Override
            public void handleUnexpectedConnectionDriverException(Connection failed, Throwable cause) {
                // Scenarios close sockets on purpose. Any other loss fails the next request.
            }
        });
        factory.setSocketConfigurator(opened -> {
            opened.setTcpNoDelay(true);
            socket = opened;
        });
    }

    /// Returns the name on the broker of a queue or an exchange.
    String qualified(String localName) {
        return localName.isEmpty() ? "" : prefix + localName;
    }

    /// Returns the response, or [#ERROR] and the reply code if the broker closes the channel or the connection.
    String call(Request request) throws InterruptedException {
        try {
            return request.send(this).replace(prefix, "");
        } catch (IOException | TimeoutException | ShutdownSignalException e) {
            ShutdownSignalException reason = channel == null ? null : channel.getCloseReason();
            forgetChannel();
            return ERROR
                    + switch (reason == null ? null : reason.getReason()) {
                        case AMQP.Channel.Close close -> close.getReplyCode();
                        case AMQP.Connection.Close close ->
                            close.getReplyCode() + " on the connection: " + close.getReplyText();
                        case null, default -> e + " from " + factory.getHost() + ":" + factory.getPort();
                    };
        }
    }

    Channel channel() throws IOException, TimeoutException {
        if (channel != null) {
            return channel;
        }
        if (connection == null || !connection.isOpen()) {
            connection = factory.newConnection();
        }
        Channel opened = connection.createChannel();
        channel = opened;
        opened.addReturnListener(back -> record(
                name,
                "return " + back.getReplyCode() + " "
                        + DeliveryText.of(
                                back.getExchange(), back.getRoutingKey(), back.getProperties(), back.getBody())));
        if (isTransactional) {
            opened.txSelect();
        } else {
            opened.addConfirmListener(
                    (tag, multiple) -> onConfirm(tag, multiple, "ack"),
                    (tag, multiple) -> onConfirm(tag, multiple, "nack"));
            opened.confirmSelect();
        }
        return opened;
    }

    /// Makes this client's channels use transactions in place of confirms.
    String useTransactions() throws IOException, TimeoutException {
        isTransactional = true;
        channel();
        return "ok";
    }

    /// Publishes without a pause, and returns the confirm of each message.
    String publish(String exchange, String key, boolean mandatory, AMQP.BasicProperties properties, List<byte[]> bodies)
            throws IOException, TimeoutException, InterruptedException {
        Channel open = channel();
        confirms.clear();
        for (byte[] body : bodies) {
            confirms.put(open.getNextPublishSeqNo(), "");
            open.basicPublish(
                    qualified(exchange), exchange.isEmpty() ? qualified(key) : key, mandatory, properties, body);
        }
        if (isTransactional) {
            return roundTrip();
        }
        open.waitForConfirms(RPC_TIMEOUT_MILLIS);
        return String.join(" ", confirms.values());
    }

    private void onConfirm(long tag, boolean multiple, String outcome) {
        confirms.subMap(multiple ? 0 : tag, true, tag, true).replaceAll((_, old) -> old.isEmpty() ? outcome : old);
    }

    String consume(String queue, String tag, boolean autoAck, Map<String, Object> arguments)
            throws IOException, TimeoutException {
        Channel open = channel();
        hasConsumed = true;
        return open.basicConsume(
                qualified(queue),
                autoAck,
                tag,
                false,
                false,
                arguments,
                (_, delivery) -> {
                    String text = DeliveryText.of(delivery.getEnvelope(), delivery.getProperties(), delivery.getBody());
                    synchronized (this) {
                        record(tag, text);
                        if (!autoAck) {
                            hold(queue, tag, text, delivery.getEnvelope().getDeliveryTag());
                        }
                    }
                },
                _ -> record(tag, BrokerObservation.CANCELLED));
    }

    String get(String queue, boolean autoAck) throws IOException, TimeoutException {
        GetResponse response = channel().basicGet(qualified(queue), autoAck);
        if (response == null) {
            return "empty";
        }
        String text = DeliveryText.of(response.getEnvelope(), response.getProps(), response.getBody());
        if (!autoAck) {
            hold(queue, "", text, response.getEnvelope().getDeliveryTag());
        }
        return text + " remaining=" + response.getMessageCount();
    }

    /// Returns once the broker has handled what this channel sent, and its earlier deliveries have arrived.
    String roundTrip() throws IOException, TimeoutException {
        channel().exchangeDeclarePassive("amq.direct");
        return "ok";
    }

    String closeChannel() throws IOException, TimeoutException {
        channel().close();
        forgetChannel();
        return "ok";
    }

    String closeConnection() throws IOException, TimeoutException {
        channel().getConnection().close();
        forgetChannel();
        return "ok";
    }

    /// Ends the connection as a crashed process does.
    String closeSocket() throws IOException, TimeoutException {
        channel();
        Objects.requireNonNull(socket).close();
        connection = null;
        forgetChannel();
        return "ok";
    }

    private void forgetChannel() {
        channel = null;
        hasConsumed = false;
        unsettled.clear();
    }

    private synchronized void record(String receiver, String event) {
        events.computeIfAbsent(receiver, _ -> new ArrayList<>()).add(event.replace(prefix, ""));
    }

    private synchronized void hold(String queue, String source, String text, long deliveryTag) {
        arrived.add(new Unsettled(queue, source, step, text.substring(0, text.indexOf('(')), deliveryTag));
    }

    /// Adds what has arrived in this step to `target`.
    void collectEvents(Map<String, List<String>> target) throws InterruptedException {
        String response = hasConsumed ? call(ScenarioClient::roundTrip) : "";
        if (response.startsWith(ERROR)) {
            record(name, response);
        }
        synchronized (this) {
            events.forEach((receiver, received) -> target.put(receiver, List.copyOf(received)));
        }
    }

    /// Ends the step. Events that arrived after `seen` count for the next step.
    synchronized void endStep(BrokerObservation seen) {
        events.forEach((receiver, received) ->
                received.subList(0, seen.eventsOf(receiver).size()).clear());
        events.values().removeIf(List::isEmpty);
        arrived.sort(Comparator.comparing(Unsettled::source));
        unsettled.addAll(arrived);
        arrived.clear();
        step++;
    }

    /// Whether a message of the queue is unsettled, also one that arrived in this step.
    synchronized boolean holds(String queue) {
        return Stream.concat(unsettled.stream(), arrived.stream())
                .anyMatch(message -> message.queue().equals(queue));
    }

    /// The messages to settle, by step and consumer. Unlike delivery tags, this order is the same on every broker.
    List<Unsettled> unsettled() {
        return unsettled;
    }

    @Override
    public void close() {
        if (connection != null) {
            connection.abort(RPC_TIMEOUT_MILLIS);
        }
    }
}
