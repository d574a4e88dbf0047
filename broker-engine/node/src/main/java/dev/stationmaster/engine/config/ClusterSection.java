package dev.stationmaster.engine.config;

import dev.stationmaster.engine.link.RouteSettings;
import dev.stationmaster.engine.link.RouteSettings.Target;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// `cluster: {name, listen or host and port, routes, advertise, no_advertise, authorization: {user, password}}`, and
/// `raft_port`, which nats-server does not have.
final class ClusterSection {
    private static final int PORT = 6222;
    private static final Target NO_TARGET = new Target("", 0, "", "");

    /// `nats-route://user:password@host:port`, everything but the host optional.
    private static final Pattern ADDRESS = Pattern.compile(
            "(?:([a-z-]+)://)?(?:([^:@/]+):([^@/]*)@)?(\\[[0-9a-fA-F:.]+]|[^\\s:/@\\[\\]]+)(?::(-?\\d{1,5}))?/?");

    private ClusterSection() {}

    static Optional<RouteSettings> read(Section root, boolean jetstream) {
        Setting setting = root.get("cluster");
        if (!setting.isPresent()) {
            return Optional.empty();
        }
        Section section = setting.section();
        section.reject("tls", "permissions");
        section.ignore(
                "connect_retries",
                "connect_backoff",
                "pool_size",
                "accounts",
                "compression",
                "ping_interval",
                "ping_max",
                "write_deadline",
                "write_timeout");
        Setting name = section.get("name");
        if (jetstream && root.get("server_name").text().isEmpty()) {
            setting.error(
                    "requires a unique 'server_name' when JetStream is enabled; set it, or set 'jetstream: false'");
        }
        if (jetstream && name.text().isEmpty()) {
            name.error("is required when JetStream is enabled; set it, or set 'jetstream: false'");
        }
        ListenAddress listen = ListenAddress.read(section);
        Target advertised = advertise(section.get("advertise", "cluster_advertise"));
        Target login = authorization(section.get("authorization"));
        return Optional.of(new RouteSettings(
                name.text(),
                listen.host().orElse("0.0.0.0"),
                listen.port().orElse(PORT),
                advertised.host(),
                advertised.port(),
                section.get("no_advertise").flag(),
                login.user(),
                login.password(),
                routes(section.get("routes")),
                section.get("raft_port").integer(0, 65_535).map(OptionalInt::of).orElse(OptionalInt.empty())));
    }

    /// The URL with its credentials masked, for an error message.
    static String withoutCredentials(String url) {
        return url.replaceFirst("(?s)^([a-z-]+://)?.*@", "$1***@");
    }

    private static Target advertise(Setting setting) {
        Optional<Target> address = address(setting.text(), 0);
        if (address.isEmpty() && !setting.text().isEmpty()) {
            setting.mustBe("a host, or a host and a port such as \"broker.example.org:6222\"");
        }
        return address.orElse(NO_TARGET);
    }

    private static Target authorization(Setting setting) {
        Section section = setting.strictSection();
        section.reject("permissions", "default_permissions", "token", "users", "auth_callout");
        section.ignore("timeout");
        Setting user = section.get("user", "username");
        Setting password = section.get("password", "pass");
        if ((user.isPresent() || password.isPresent())
                && (user.text().isEmpty() || password.text().isEmpty())) {
            setting.error("requires both 'user' and 'password'");
        }
        if (password.text().matches("\\$2[abxy]\\$.*")) {
            password.error("cannot be a bcrypt hash: brokers use the password itself to authenticate each other");
        }
        return new Target("", 0, user.text(), password.text());
    }

    private static List<Target> routes(Setting setting) {
        List<Target> routes = new ArrayList<>();
        for (Setting route : setting.oneOrMore()) {
            address(route.text(), PORT)
                    .filter(target -> target.port() > 0)
                    .ifPresentOrElse(
                            routes::add,
                            () -> route.error(
                                    "must be a URL such as \"nats-route://127.0.0.1:6222\" (TLS is not supported), but is \""
                                            + withoutCredentials(route.text()) + "\""));
        }
        return routes;
    }

    private static Optional<Target> address(String text, int defaultPort) {
        Matcher matcher = ADDRESS.matcher(text.strip());
        if (!matcher.matches() || List.of("tls", "wss").contains(group(matcher, 1))) {
            return Optional.empty();
        }
        int port = matcher.group(5) == null ? defaultPort : Math.max(0, Integer.parseInt(matcher.group(5)));
        String host = matcher.group(4).replaceAll("[\\[\\]]", "");
        return port > 65_535
                ? Optional.empty()
                : Optional.of(new Target(host, port, group(matcher, 2), group(matcher, 3)));
    }

    private static String group(Matcher matcher, int group) {
        return matcher.group(group) == null ? "" : matcher.group(group);
    }
}
