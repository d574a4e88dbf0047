package dev.stationmaster.desktop.feature.connect;

import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.live.LiveModel;
import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.desktop.task.TaskRunner;
import dev.stationmaster.engine.contract.TlsFiles;
import dev.stationmaster.gateway.contract.ConnectView;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// What a client needs to connect, as snippets with the real host, ports and user.
public final class ConnectModel extends LiveModel<ConnectView> {
    /// A snippet to copy.
    ///
    /// @param install what has to be there first, `""` for nothing
    /// @param isTried whether the tests run it
    public record Snippet(String name, String install, String code, boolean isTried) {}

    private final Supplier<ConsoleLink> link;

    public ConnectModel(Supplier<ConsoleLink> link, TaskRunner runner, Clock clock) {
        super(runner, clock);
        this.link = link;
    }

    @Override
    protected BackgroundTask.Work<ConnectView> request() {
        ConsoleLink cluster = link.get();
        return progress -> cluster.connect();
    }

    /// What clients log in with; the console's own.
    public String password() {
        return link.get().password();
    }

    /// The snippets, filled in. Each runs as it is copied.
    ///
    /// @param password as it is to be seen
    public static List<Snippet> snippets(ConnectView view, String password) {
        Map<String, Object> values = new HashMap<>(Map.of(
                "host", view.host(),
                "urlhost", isBareIpv6(view.host()) ? "[" + view.host() + "]" : view.host(),
                "port", view.clientPort(),
                "websocket", view.websocketPort(),
                "rest", view.restUrl(),
                "exporter", view.exporterPort(),
                "user", view.user(),
                "account", view.accountId(),
                "password", password));
        TlsFiles tls = view.tls();
        if (tls != null) {
            values.put("ca", tls.trusted().isEmpty() ? "YOUR-CA.pem" : tls.trusted());
            values.put("cert", tls.certificate());
            values.put("key", tls.key());
        }
        return Stream.of(
                        new Snippet("Node.js", "npm install memphis-dev", "node.cjs", true),
                        new Snippet("Python", "pip install memphis-py", "python.py", true),
                        new Snippet("Go", "go get github.com/memphisdev/memphis.go", "go.txt", false),
                        new Snippet("Java", "io.nats:jnats", "java.txt", true),
                        new Snippet(".NET", "dotnet add package Memphis.Client", "dotnet.txt", false),
                        new Snippet("curl", "", "curl.sh", true),
                        new Snippet("WebSocket", "npm install nats.ws", "websocket.txt", false),
                        new Snippet("NATS", "", "nats.txt", false),
                        new Snippet("Prometheus", "", "prometheus.yml", true))
                .map(sketch -> new Snippet(
                        sketch.name(),
                        sketch.install(),
                        SnippetTemplate.fill(sketch.code(), values, tls != null),
                        sketch.isTried()))
                .toList();
    }

    private static boolean isBareIpv6(String host) {
        return host.contains(":") && !host.startsWith("[");
    }
}
