package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.cluster.ClusterException;
import dev.stationmaster.desktop.i18n.ExchangeText;
import dev.stationmaster.desktop.link.ApiClient;
import dev.stationmaster.desktop.traffic.TypedHeaders;
import dev.stationmaster.engine.contract.ExchangeGraph;
import dev.stationmaster.engine.contract.ExchangeMessage;
import dev.stationmaster.engine.contract.ExchangeRoute;
import dev.stationmaster.gateway.api.ExchangeEndpoints;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Inspects AMQP exchanges and sends to them.
@Command(
        name = "exchange",
        mixinStandardHelpOptions = true,
        description = "Inspect AMQP exchanges and send messages to them. amq.default is the default exchange.")
final class ExchangeCommand extends CommandGroup {
    private static final long FILE_BYTES_MAX = 64L << 20;

    /// The options that select a part of a virtual host.
    static final class Selection {
        @Option(names = "--vhost", paramLabel = "NAME", description = "Virtual host (default: /).")
        private String vhost = ExchangeGraph.DEFAULT_VHOST;

        @Option(
                names = "--filter",
                paramLabel = "TEXT",
                description = "Words in the exchange, the destination or the keys of a binding.")
        private String filter = "";

        @Option(
                names = "--limit",
                paramLabel = "N",
                description = "Maximum number of exchanges, and of bindings (default: 1000).")
        private int limit = 1000;

        ExchangeGraph read(Remote remote, @Nullable String exchange) {
            try (ApiClient api = remote.connect()) {
                return api.send(ExchangeEndpoints.GRAPH
                        .call()
                        .query(ExchangeEndpoints.VHOST, vhost)
                        .query(ExchangeEndpoints.EXCHANGE, exchange)
                        .queryIfSet(ExchangeEndpoints.FILTER, filter)
                        .query(ExchangeEndpoints.LIMIT, limit));
            }
        }
    }

    /// The arguments that routing depends on.
    static final class Routing {
        @Parameters(index = "0", paramLabel = "EXCHANGE", description = "Exchange name.")
        private String exchange = "";

        @Option(names = "--key", paramLabel = "KEY", description = "Routing key (default: empty).")
        private String key = "";

        @Option(names = "--vhost", paramLabel = "NAME", description = "Virtual host (default: /).")
        private String vhost = ExchangeGraph.DEFAULT_VHOST;

        @Option(
                names = "--header",
                paramLabel = "KEY=VALUE",
                description =
                        "Add a header. Integers, true and false keep their type unless in double quotes. Repeatable.")
        private List<String> headers = new ArrayList<>();

        ExchangeMessage message() {
            TypedHeaders typed = TypedHeaders.of(headers);
            if (!typed.problem().isEmpty()) {
                throw ClusterException.wrongUsage(typed.problem());
            }
            return ExchangeMessage.of(vhost, exchange, key, typed.values());
        }
    }

    @Command(
            name = "ls",
            aliases = "list",
            mixinStandardHelpOptions = true,
            description = "List the exchanges with their rates and unroutable messages.")
    int list(@Mixin Remote remote, @Mixin Selection selection) {
        ExchangeGraph graph = selection.read(remote, null);
        remote.report(graph, ExchangeLines.list(graph));
        return 0;
    }

    @Command(
            name = "info",
            mixinStandardHelpOptions = true,
            description = "Show an exchange with its bindings and their queues.")
    int info(
            @Mixin Remote remote,
            @Parameters(paramLabel = "EXCHANGE", description = "Exchange name.") String exchange,
            @Mixin Selection selection) {
        ExchangeGraph graph = selection.read(remote, ExchangeText.name(exchange));
        String name = exchange.equals(ExchangeGraph.DEFAULT_EXCHANGE) ? "" : exchange;
        remote.report(graph, ExchangeLines.details(graph, name, System.currentTimeMillis()));
        return 0;
    }

    @Command(
            name = "route",
            mixinStandardHelpOptions = true,
            description = "Show which queues a message would reach, without sending it. Exits with 1 if none.")
    int route(@Mixin Remote remote, @Mixin Routing routing) {
        ExchangeMessage message = routing.message();
        try (ApiClient api = remote.connect()) {
            ExchangeRoute route = api.send(ExchangeEndpoints.ROUTE.call().body(message));
            remote.report(route, ExchangeLines.route(route));
            return route.reachesNothing() ? 1 : 0;
        }
    }

    @Command(
            name = "send",
            mixinStandardHelpOptions = true,
            description = "Send a message to an exchange. Exits with 1 if no queue matches or a queue refuses it.")
    int send(
            @Mixin Remote remote,
            @Mixin Routing routing,
            @Parameters(
                            index = "1",
                            arity = "0..1",
                            paramLabel = "MESSAGE",
                            description = "Payload to send. Put -- before a payload that starts with a dash.")
                    @Nullable
                    String text,
            @Option(
                            names = "--file",
                            paramLabel = "FILE",
                            description = "Send this file, or standard input for -, byte for byte.")
                    @Nullable
                    Path file,
            @Option(
                            names = "--property",
                            converter = KeyValue.Converter.class,
                            paramLabel = "NAME=VALUE",
                            description = "Set content_type, content_encoding, delivery_mode, priority, correlation_id,"
                                    + " reply_to, expiration, message_id, type or app_id. Repeatable.")
                    @Nullable
                    List<KeyValue> properties) {
        Map<String, String> named = new LinkedHashMap<>();
        if (properties != null) {
            properties.forEach(property -> named.put(property.key(), property.value()));
        }
        ExchangeMessage message = routing.message().withContent(named, payload(text, file));
        try (ApiClient api = remote.connect()) {
            ExchangeRoute route = api.send(ExchangeEndpoints.SEND.call().body(message));
            remote.report(route, ExchangeText.sent(route));
            return route.reachesNothing() || !route.failures().isEmpty() ? 1 : 0;
        }
    }

    private static byte[] payload(@Nullable String text, @Nullable Path file) {
        if (text != null && file == null) {
            return text.getBytes(StandardCharsets.UTF_8);
        }
        if (text == null && file != null) {
            return StandardStream.readBytes(file, FILE_BYTES_MAX);
        }
        throw ClusterException.wrongUsage("Exactly one of MESSAGE and --file is required");
    }
}
