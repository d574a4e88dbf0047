package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.cluster.ProtocolChoice;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options of `up` and `hosts init` for MQTT, AMQP and gRPC.
final class ProtocolOptions {
    static final String LOCAL_LOGIN =
            "Admit programs on this machine as the user guest: NATS clients without credentials, and AMQP's default login.";

    @Option(
            names = "--protocols",
            paramLabel = "LIST",
            description = "Protocols to serve beside NATS: any of mqtt,amqp,grpc, or none; saved for later starts"
                    + " (default for a new cluster: mqtt,amqp).")
    private @Nullable String protocols;

    @Option(
            names = "--mqtt-anonymous",
            paramLabel = "USER",
            parameterConsumer = VerbatimValue.class,
            description = "Admit MQTT clients without credentials, with this user's rights; saved for later starts."
                    + " Use '' to refuse them again.")
    private @Nullable String mqttAnonymous;

    @Option(
            names = "--mqtt-max-inflight",
            paramLabel = "COUNT",
            description = "Unacknowledged deliveries to a client of MQTT 3.1 or 3.1.1, from 1 to 1024; saved for later"
                    + " starts (default: 32).")
    private @Nullable Integer mqttMaxInflight;

    ProtocolChoice choice() {
        return new ProtocolChoice(
                Optional.ofNullable(protocols).map(ProtocolChoice::parse),
                Optional.ofNullable(mqttAnonymous),
                Optional.ofNullable(mqttMaxInflight));
    }
}
