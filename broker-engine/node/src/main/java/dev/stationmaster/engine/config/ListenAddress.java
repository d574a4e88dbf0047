package dev.stationmaster.engine.config;

import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Where a listener binds: `listen: "host:port"`, or `host` and `port`.
///
/// @param port 0 for any free port, which nats-server writes as -1
record ListenAddress(Optional<String> host, OptionalInt port) {
    private static final int PORT_MAX = 65_535;
    private static final Pattern HOST_AND_PORT =
            Pattern.compile("(?:[a-z-]+://)?(?:\\[?([^\\s/@\\[\\]]*)]?:)?(-1|\\d{1,5})/?");

    static ListenAddress read(Section section) {
        return read(section.get("listen"), section.get("host", "net"), section.get("port"));
    }

    /// The address of the monitoring endpoints, whose host can be given only together with the port.
    static ListenAddress readMonitor(Section root) {
        Setting listen = root.get("http");
        return merge(listen, new ListenAddress(Optional.empty(), port(root.get("http_port", "monitor_port"))));
    }

    private static ListenAddress read(Setting listen, Setting host, Setting port) {
        return merge(listen, new ListenAddress(nonEmpty(host.text()), port(port)));
    }

    private static ListenAddress merge(Setting listen, ListenAddress separate) {
        if (!listen.isPresent()) {
            return separate;
        }
        Matcher address = HOST_AND_PORT.matcher(listen.text().strip());
        if (!address.matches() || Integer.parseInt(address.group(2)) > PORT_MAX) {
            listen.mustBe("a port, or a host and a port such as \"127.0.0.1:4222\"");
            return separate;
        }
        Optional<String> host = nonEmpty(address.group(1) == null ? "" : address.group(1));
        int port = Math.max(0, Integer.parseInt(address.group(2)));
        if (separate.port.orElse(port) != port
                || (host.isPresent() && separate.host.isPresent() && !host.equals(separate.host))) {
            listen.error("conflicts with the host or port that is set separately; remove one of them");
        }
        return new ListenAddress(host.or(separate::host), OptionalInt.of(port));
    }

    private static OptionalInt port(Setting setting) {
        return setting.integer(-1, PORT_MAX)
                .map(port -> OptionalInt.of(Math.max(0, port)))
                .orElse(OptionalInt.empty());
    }

    private static Optional<String> nonEmpty(String text) {
        return text.isEmpty() ? Optional.empty() : Optional.of(text);
    }
}
