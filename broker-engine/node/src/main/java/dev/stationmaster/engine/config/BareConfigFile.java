package dev.stationmaster.engine.config;

import dev.stationmaster.engine.config.ConfigValue.Block;
import dev.stationmaster.engine.input.InvalidInputException;
import dev.stationmaster.engine.input.TextFiles;
import dev.stationmaster.engine.input.Variables;
import dev.stationmaster.engine.leaf.LeafSettings;
import dev.stationmaster.engine.link.RouteSettings;
import dev.stationmaster.engine.net.TlsSettings;
import dev.stationmaster.engine.session.SessionLimits;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.databind.json.JsonMapper;

/// Reads the bare broker's configuration file, which has nats-server's keys in nats-server's syntax or in JSON.
///
/// A setting that concerns security is either applied or reported as an error. Other unsupported settings are warnings.
public final class BareConfigFile {
    private static final Duration LAME_DUCK_MIN = Duration.ofSeconds(30);
    private static final int PAYLOAD_BYTES_DEFAULT = 1 << 20;
    private static final int PAYLOAD_BYTES_MAX = 64 << 20;
    private static final Pattern ADVERTISED = Pattern.compile("([^\\s:]+|\\[[0-9a-fA-F:.]+]):\\d{1,5}");

    private static final String[] REJECTED = {
        "https",
        "https_port",
        "gateway",
        "mqtt",
        "mappings",
        "maps",
        "ocsp",
        "ocsp_cache",
        "trusted",
        "trusted_keys",
        "resolver_tls",
        "resolver_pinned_accounts",
        "default_sentinel",
        "allowed_algorithms",
        "allowed_clockskew",
        "proxies",
        "proxy_protocol",
        "max_connect_line",
        "max_sub_tokens",
        "max_subscription_tokens"
    };

    private static final String[] IGNORED = {
        "debug",
        "trace",
        "trace_verbose",
        "trace_headers",
        "max_traced_msg_len",
        "logtime",
        "logtime_utc",
        "logfile",
        "log_file",
        "logfile_size_limit",
        "log_size_limit",
        "logfile_max_num",
        "log_max_num",
        "syslog",
        "remote_syslog",
        "pidfile",
        "pid_file",
        "ports_file_dir",
        "prof_port",
        "prof_block_rate",
        "http_base_path",
        "disable_sublist_cache",
        "no_sublist_cache",
        "write_timeout",
        "no_system_account",
        "no_system",
        "no_sys_acc",
        "no_header_support",
        "connect_error_reports",
        "reconnect_error_reports",
        "server_tags",
        "server_metadata",
        "feature_flags",
        "default_js_domain",
        "no_fast_producer_stall",
        "max_closed_clients"
    };

    private BareConfigFile() {}

    /// The configuration of a broker without a file.
    public static BareConfig defaults() {
        return read(new Block(List.of()), Path.of(""), new Diagnostics());
    }

    /// @throws ConfigException with the file and line of each error
    public static BareConfig read(Path file) {
        return read(file, Variables.verbatim());
    }

    static BareConfig read(Path file, Map<String, String> environment) {
        String text;
        try {
            text = TextFiles.read(file, ConfigParser.BYTES_MAX);
        } catch (InvalidInputException e) {
            throw new ConfigException(List.of(String.valueOf(e.getMessage())));
        }
        if (text.isBlank()) {
            throw new ConfigException(List.of(file + " is empty; to use the defaults, omit --config"));
        }
        Block content = ConfigParser.parse(text, file, environment);
        Diagnostics diagnostics = new Diagnostics();
        if (file.toString().toLowerCase(Locale.ROOT).endsWith(".json")) {
            warnIfNotJson(text, file, diagnostics);
        }
        return read(content, file, diagnostics);
    }

    private static void warnIfNotJson(String text, Path file, Diagnostics diagnostics) {
        try {
            JsonMapper.shared().readTree(text);
        } catch (JacksonException e) {
            TokenStreamLocation position = e.getLocation();
            diagnostics.warn(
                    new Location(file, position == null ? 1 : position.getLineNr()),
                    "not valid JSON (check commas, quotes and comments); the file is read as nats-server syntax");
        }
    }

    private static BareConfig read(Block content, Path file, Diagnostics diagnostics) {
        Section root = Section.root(content, new Location(file, 1), diagnostics);
        ListenAddress clients = ListenAddress.read(root);
        ListenAddress monitor = ListenAddress.readMonitor(root);
        Optional<TlsSettings> tls = TlsSection.read(root);
        WebSocketSection webSocket = WebSocketSection.read(root);
        JetStreamSection storage = JetStreamSection.read(root);
        AuthorizationSection authorization = AuthorizationSection.read(root);
        SessionLimits limits = limits(
                root,
                authorization
                        .timeout()
                        .or(() -> tls.map(settings -> settings.timeout().plusSeconds(1))));
        Optional<RouteSettings> cluster =
                ClusterSection.read(root, storage.jetstream().enabled() && !storage.isDefault());
        LeafSettings leafs = LeafSection.read(root, authorization);
        String serverName = root.get("server_name").text();
        if (storage.isDefault()
                && cluster.isPresent()
                && (serverName.isEmpty() || cluster.get().name().isEmpty())) {
            // nats-server starts with such a file, because JetStream is off by default there.
            root.get("cluster").warn("runs without JetStream, which requires 'server_name' and 'cluster.name'");
            storage = storage.disabled();
        }
        String advertise = advertise(root.get("client_advertise"));
        Duration lameDuckDuration = lameDuckDuration(root.get("lame_duck_duration"));
        Duration lameDuckGrace = root.get("lame_duck_grace_period").duration().orElse(Duration.ofSeconds(10));
        root.reject(REJECTED);
        root.ignore(IGNORED);
        root.checkUnknownKeys();
        diagnostics.throwIfInvalid();
        return new BareConfig(
                clients.port(),
                clients.host(),
                monitor.port(),
                monitor.host(),
                webSocket.address().port(),
                webSocket.address().host(),
                storage.store(),
                storage.jetstream(),
                storage.sync(),
                authorization.access(),
                authorization.tokenRights(),
                authorization.accounts(),
                authorization.operator(),
                authorization.noAuthUser(),
                OperatorSection.systemAccount(root, authorization.accounts()),
                limits,
                serverName,
                advertise,
                tls,
                webSocket.tls(),
                webSocket.pages(),
                webSocket.options(),
                cluster,
                lameDuckDuration,
                lameDuckGrace,
                leafs,
                diagnostics.warnings());
    }

    /// `host:port` or `""`.
    static String advertise(Setting setting) {
        if (!setting.text().isEmpty() && !ADVERTISED.matcher(setting.text()).matches()) {
            setting.mustBe("a host and a port such as \"broker.example.org:4222\"");
        }
        return setting.text();
    }

    private static Duration lameDuckDuration(Setting setting) {
        Duration duration = setting.duration().orElse(Duration.ofMinutes(2));
        if (duration.compareTo(LAME_DUCK_MIN) < 0) {
            setting.mustBe("at least " + LAME_DUCK_MIN.toSeconds() + " s");
        }
        return duration;
    }

    private static SessionLimits limits(Section root, Optional<Duration> authTimeout) {
        SessionLimits defaults = SessionLimits.ofPayload(root.get("max_payload")
                .size(1, PAYLOAD_BYTES_MAX)
                .map(Long::intValue)
                .orElse(PAYLOAD_BYTES_DEFAULT));
        return new SessionLimits(
                defaults.payloadBytesMax(),
                root.get("max_control_line")
                        .size(64, 1 << 20)
                        .map(Long::intValue)
                        .orElse(defaults.controlLineBytesMax()),
                root.get("max_connections", "max_conn")
                        .integer(1, Integer.MAX_VALUE)
                        .orElse(defaults.connectionsMax()),
                root.get("max_subscriptions", "max_subs")
                        .integer(0, Integer.MAX_VALUE)
                        .orElse(defaults.subscriptionsMax()),
                root.get("max_pending").size(1, 1L << 40).orElse(defaults.pendingBytesMax()),
                root.get("ping_interval").duration().orElse(defaults.pingInterval()),
                root.get("ping_max").integer(1, 1000).orElse(defaults.pingsMax()),
                root.get("write_deadline").duration().orElse(defaults.writeDeadline()),
                authTimeout.orElse(defaults.authTimeout()));
    }
}
