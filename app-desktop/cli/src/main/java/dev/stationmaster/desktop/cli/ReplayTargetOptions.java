package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.cluster.ClusterException;
import dev.stationmaster.gateway.contract.ReplayRequest.Target;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// Where a replay sends its messages.
final class ReplayTargetOptions {
    @Option(
            names = "--to-station",
            paramLabel = "NAME",
            converter = QueueArgument.class,
            description = "Publish them to this station, for all its consumer groups unless --to-group names one.")
    private @Nullable String station;

    @Option(
            names = "--to-group",
            paramLabel = "NAME",
            converter = GroupArgument.class,
            description = "Deliver them to this consumer group only.")
    private @Nullable String group;

    @Option(names = "--to-topic", paramLabel = "TOPIC", description = "Publish them to this MQTT topic.")
    private @Nullable String topic;

    @Option(names = "--to-exchange", paramLabel = "NAME", description = "Publish them to this AMQP exchange.")
    private @Nullable String exchange;

    @Option(
            names = "--routing-key",
            paramLabel = "KEY",
            description = "With --to-exchange: the routing key (default: each message's own).")
    private @Nullable String routingKey;

    @Option(names = "--vhost", paramLabel = "NAME", description = "With --to-exchange: the virtual host (default: /).")
    private @Nullable String vhost;

    @Option(
            names = "--subject",
            paramLabel = "SUBJECT",
            description = "For a NATS stream: the subject (default: each message's own).")
    private @Nullable String subject;

    /// @param home the station of `--to-group` if `--to-station` is absent; null for none
    Target target(@Nullable String home) {
        boolean isToStation = station != null || group != null;
        if ((isToStation ? 1 : 0) + (topic == null ? 0 : 1) + (exchange == null ? 0 : 1) != 1) {
            throw ClusterException.wrongUsage(
                    "Specify one target: --to-group, --to-station, --to-topic or --to-exchange");
        }
        if (exchange == null && (routingKey != null || vhost != null)) {
            throw ClusterException.wrongUsage("--routing-key and --vhost require --to-exchange");
        }
        if (!isToStation && subject != null) {
            throw ClusterException.wrongUsage("--subject requires --to-station or --to-group");
        }
        if (topic != null) {
            return Target.topic(topic);
        }
        if (exchange != null) {
            return Target.exchange(Objects.requireNonNullElse(vhost, "/"), exchange, routingKey);
        }
        String name = station == null ? home : station;
        if (name == null) {
            throw ClusterException.wrongUsage("--to-group requires --to-station here");
        }
        return Target.station(name, group, subject);
    }
}
