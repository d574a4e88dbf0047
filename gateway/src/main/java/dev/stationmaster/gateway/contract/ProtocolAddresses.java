package dev.stationmaster.gateway.contract;

import java.util.Arrays;
import java.util.List;
import java.util.function.Function;

/// Where one node serves MQTT, AMQP and gRPC: `host:port`, or `""` for a protocol that is off.
public record ProtocolAddresses(String mqtt, String amqp, String grpc) {
    public static final ProtocolAddresses NONE = new ProtocolAddresses("", "", "");

    public static ProtocolAddresses from(Function<ClientProtocol, String> address) {
        return new ProtocolAddresses(
                address.apply(ClientProtocol.MQTT),
                address.apply(ClientProtocol.AMQP),
                address.apply(ClientProtocol.GRPC));
    }

    /// The addresses of the nodes that serve a protocol.
    public static List<String> collect(List<ProtocolAddresses> nodes, ClientProtocol protocol) {
        return nodes.stream()
                .map(node -> node.of(protocol))
                .filter(address -> !address.isEmpty())
                .toList();
    }

    public String of(ClientProtocol protocol) {
        return switch (protocol) {
            case MQTT -> mqtt;
            case AMQP -> amqp;
            case GRPC -> grpc;
        };
    }

    public List<ClientProtocol> served() {
        return Arrays.stream(ClientProtocol.values())
                .filter(protocol -> !of(protocol).isEmpty())
                .toList();
    }

    /// The addresses of the protocols that are on.
    public List<String> all() {
        return served().stream().map(this::of).toList();
    }
}
