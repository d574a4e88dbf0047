package dev.stationmaster.engine.bench;

import com.rabbitmq.client.ConnectionFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/// One publisher of MQTT, AMQP or gRPC on a cluster of one node. nats-server is not measured.
///
/// @param protocol its name in the output of `up --json`
record ProtocolWork(String name, String protocol, String label, Load load) implements Work {
    private static final String HOST = "127.0.0.1";
    private static final String RATE = "messages/s";
    private static final int MESSAGES = 400_000;
    private static final int SIZE = 128;
    private static final int WINDOW = 1_000;

    interface Load {
        /// Returns the seconds until the last acknowledgement.
        double publish(int port, int messages) throws Exception;
    }

    static ProtocolWork mqtt() {
        Load load = (port, messages) ->
                MqttLoad.run(HOST, port, UpCluster.USER, UpCluster.PASSWORD, "sensors/load", messages, SIZE, WINDOW);
        return new ProtocolWork("publish-mqtt", "mqtt", "MQTT with QoS 1", load);
    }

    static ProtocolWork amqp() {
        return new ProtocolWork("publish-amqp", "amqp", "AMQP with confirms", (port, messages) -> {
            ConnectionFactory broker = new ConnectionFactory();
            broker.setHost(HOST);
            broker.setPort(port);
            broker.setUsername(UpCluster.USER);
            broker.setPassword(UpCluster.PASSWORD);
            return AmqpLoad.run(broker, "amqp-load", messages, SIZE, WINDOW);
        });
    }

    static ProtocolWork grpc(String name, int batch) {
        Load load = (port, messages) -> GrpcLoad.run(
                new InetSocketAddress(InetAddress.ofLiteral(HOST), port),
                UpCluster.USER,
                UpCluster.PASSWORD,
                GrpcLoad.request("grpc-load", SIZE, batch),
                messages,
                WINDOW);
        return new ProtocolWork(name, "grpc", "gRPC in batches of " + batch, load);
    }

    @Override
    public String what() {
        return label + ": publishes of 128 B, 1,000 in flight, one connection, with the client of ./bench protocol";
    }

    @Override
    public List<Bar> bars() {
        return List.of();
    }

    @Override
    public List<Headline> headlines() {
        return List.of(new Headline(RATE, label + " (messages/s)"));
    }

    @Override
    public Map<String, Double> round(Lab lab, ServerKind kind) throws Exception {
        Map<String, Double> figures = new LinkedHashMap<>();
        if (ServerKind.isStationmaster(lab.options().program(kind))) {
            Server server = lab.sharedUp(kind, 1);
            JsonNode address = server.up().orElseThrow().nodes().get(0).at("/protocols/" + protocol);
            if (address.asString("").isEmpty()) {
                throw new IllegalStateException(lab.options().program(kind) + " does not serve " + protocol);
            }
            // Whole batches only.
            int messages = Math.ceilDiv(lab.messages(MESSAGES), 100) * 100;
            Watch watch = Watch.start(server);
            figures.put(RATE, messages / load.publish(UpCluster.port(address), messages));
            watch.addCpu(figures, messages);
        }
        return figures;
    }
}
