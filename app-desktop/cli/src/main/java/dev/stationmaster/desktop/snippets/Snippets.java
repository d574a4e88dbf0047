package dev.stationmaster.desktop.snippets;

import dev.stationmaster.desktop.cluster.ClusterOptions;
import dev.stationmaster.engine.contract.TlsFiles;
import dev.stationmaster.gateway.contract.ClientProtocol;
import dev.stationmaster.gateway.contract.ConnectView;
import dev.stationmaster.gateway.contract.ProtocolAddresses;
import dev.stationmaster.metadata.OperatingSystem;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What a client needs to connect, as snippets with the real host, ports and user.
public final class Snippets {
    /// A snippet to copy.
    ///
    /// @param install the commands to run first in an empty directory, `""` for none
    /// @param file the name to save the code under; `""` if it is pasted into a shell or a configuration
    /// @param run the command that runs that file
    /// @param isTried whether the tests run it
    public record Snippet(String name, String install, String code, String file, String run, boolean isTried) {}

    private static final String JNATS = "io.nats:jnats:2.26.2";
    private static final Set<String> WILDCARDS = Set.of("0.0.0.0", "::", "[::]");
    private static final Set<String> LOOPBACKS = Set.of(ClusterOptions.LOOPBACK, "localhost", "::1", "[::1]");

    private Snippets() {}

    /// The addresses for a client that finds the cluster at `name`. A cluster that listens on one address has the same
    /// ones for all clients.
    public static ConnectView forHost(ConnectView view, String name) {
        if (!WILDCARDS.contains(view.host())) {
            return view;
        }
        String scheme = view.restUrl().startsWith("https:") ? "https://" : "http://";
        return new ConnectView(
                name,
                view.clientPort(),
                view.clients().stream()
                        .map(address -> replaceHost(address, name))
                        .toList(),
                view.websocketPort(),
                view.restPort(),
                scheme + name + ":" + view.restPort(),
                view.apiPort(),
                view.exporterPort(),
                view.user(),
                view.accountId(),
                view.tls(),
                view.protocols().stream()
                        .map(node -> ProtocolAddresses.from(protocol -> replaceHost(node.of(protocol), name)))
                        .toList());
    }

    /// A node on another machine keeps its own host.
    private static String replaceHost(String address, String name) {
        int colon = address.lastIndexOf(':');
        String host = address.substring(0, Math.max(0, colon));
        return WILDCARDS.contains(host) || LOOPBACKS.contains(host) ? name + address.substring(colon) : address;
    }

    public static boolean isLoopback(String host) {
        return LOOPBACKS.contains(host);
    }

    /// The snippets, filled in. Each runs as it is copied. A protocol that is off has none.
    ///
    /// @param password as it is to be seen
    public static List<Snippet> of(ConnectView view, String password) {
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
        List<String> off = new ArrayList<>();
        for (ClientProtocol protocol : ClientProtocol.values()) {
            view.addresses(protocol).stream()
                    .findFirst()
                    .ifPresentOrElse(address -> putAddress(values, protocol, address), () -> off.add(protocol.title()));
        }
        TlsFiles tls = view.tls();
        values.put("grpcflag", tls == null ? "-plaintext" : "");
        if (tls != null) {
            values.put("ca", tls.trusted().isEmpty() ? "YOUR-CA.pem" : tls.trusted());
            values.put("cert", tls.certificate());
            values.put("key", tls.key());
        }
        return Stream.of(
                        // One of the SDK's libraries needs underscore without declaring it.
                        new Snippet(
                                "Node.js",
                                "npm install memphis-dev underscore",
                                "node.cjs",
                                "hello.cjs",
                                "node hello.cjs",
                                true),
                        new Snippet(
                                "Python",
                                pythonInstall(),
                                "python.py",
                                "hello.py",
                                venvProgram("python") + " hello.py",
                                true),
                        new Snippet(
                                "Go",
                                "go mod init hello\ngo get github.com/memphisdev/memphis.go",
                                "go.txt",
                                "main.go",
                                "go run .",
                                false),
                        new Snippet(
                                "Java",
                                "mvn dependency:copy \"-Dartifact=" + JNATS + "\" -DoutputDirectory=lib",
                                "java.txt",
                                "Hello.java",
                                "java -cp \"lib/*\" Hello.java",
                                true),
                        new Snippet(
                                ".NET",
                                "dotnet new console\ndotnet add package Memphis.Client",
                                "dotnet.txt",
                                "Program.cs",
                                "dotnet run",
                                false),
                        new Snippet("curl", "", "curl.sh", "", "", true),
                        new Snippet(
                                "WebSocket",
                                "npm install nats.ws",
                                "websocket.txt",
                                "hello.mjs",
                                "node --experimental-websocket hello.mjs",
                                true),
                        new Snippet(
                                "NATS", "go install github.com/nats-io/natscli/nats@latest", "nats.txt", "", "", false),
                        new Snippet("MQTT", "npm install mqtt", "mqtt.txt", "hello.cjs", "node hello.cjs", true),
                        new Snippet("AMQP", "npm install amqplib", "amqp.txt", "hello.cjs", "node hello.cjs", true),
                        new Snippet(
                                "gRPC",
                                "go install github.com/fullstorydev/grpcurl/cmd/grpcurl@latest",
                                "grpc.txt",
                                "",
                                "",
                                false),
                        new Snippet("Prometheus", "", "prometheus.yml", "", "", true))
                .filter(sketch -> !off.contains(sketch.name()))
                .map(sketch -> new Snippet(
                        sketch.name(),
                        sketch.install(),
                        SnippetTemplate.fill(sketch.code(), values, tls != null),
                        sketch.file(),
                        sketch.run(),
                        sketch.isTried()))
                .toList();
    }

    private static void putAddress(Map<String, Object> values, ClientProtocol protocol, String address) {
        int colon = address.lastIndexOf(':');
        String host = address.substring(0, colon).replaceAll("[\\[\\]]", "");
        values.put(protocol.id() + "host", host);
        values.put(protocol.id() + "urlhost", isBareIpv6(host) ? "[" + host + "]" : host);
        values.put(protocol.id() + "port", address.substring(colon + 1));
    }

    /// The protocols that no node serves; none while that is unknown.
    public static List<ClientProtocol> protocolsOff(ConnectView view) {
        return Stream.of(ClientProtocol.values())
                .filter(protocol ->
                        !view.protocols().isEmpty() && view.addresses(protocol).isEmpty())
                .toList();
    }

    /// The option of `up` that adds a protocol to those that are on.
    public static String optionToTurnOn(ConnectView view, ClientProtocol added) {
        return Stream.of(ClientProtocol.values())
                .filter(protocol ->
                        protocol == added || !view.addresses(protocol).isEmpty())
                .map(ClientProtocol::id)
                .collect(Collectors.joining(",", "--protocols ", ""));
    }

    /// Many systems reject `pip install` outside a virtual environment. With protobuf 6 or later, the SDK cannot
    /// load a Protobuf schema.
    private static String pythonInstall() {
        return (isWindows() ? "py" : "python3") + " -m venv venv\n" + venvProgram("pip")
                + " install memphis-py \"protobuf<6\"";
    }

    private static String venvProgram(String name) {
        return (isWindows() ? "venv\\Scripts\\" : "venv/bin/") + name;
    }

    private static boolean isWindows() {
        return OperatingSystem.current() == OperatingSystem.WINDOWS;
    }

    private static boolean isBareIpv6(String host) {
        return host.contains(":") && !host.startsWith("[");
    }
}
