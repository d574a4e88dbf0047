package dev.stationmaster.gateway;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Variables that compose files set for Memphis.dev's gateway and that change nothing at this one: each is told with
/// the reason, so that nobody relies on it.
public final class WithoutEffect {
    private static final String LOGINS =
            "use `stationmaster up --token` to set a connection token; password login is always enabled";
    private static final String TLS = "use `stationmaster up --tls` to enable TLS for the gateway and the brokers";

    private final Environment environment;
    private final List<String> warnings = new ArrayList<>();

    private WithoutEffect(Environment environment) {
        this.environment = environment;
    }

    /// One line for each that is set.
    public static List<String> of(Environment environment, GatewayConfig config, RestSettings settings) {
        WithoutEffect without = new WithoutEffect(environment);
        without.flag("USER_PASS_BASED_AUTH", true, LOGINS);
        without.text("CONNECTION_TOKEN", config.connectionToken(), LOGINS);
        without.text("CLIENT_CERT_PATH", "", TLS);
        without.text("CLIENT_KEY_PATH", "", TLS);
        without.text("ROOT_CA_PATH", "", TLS);
        without.text("REST_GW_UPDATES_SUBJ", "", "tokens are self-contained, so gateways share no login state");
        without.flag("CLOUD_ENV", false, "only one account is supported");
        without.flag("DEBUG", false, "use REST_GW_ACCESS_LOG=true to log each request");
        if (settings.nameless().isEmpty()) {
            without.text("ROOT_USER", "root", "it is used only with " + RestSettings.NAMELESS);
        }
        if (config.supervisorSocket() != null) {
            String port = Integer.toString(config.ports().rest());
            without.text("HTTP_PORT", port, "use `stationmaster up --port-base rest=PORT` to set the port");
            without.text("MEMPHIS_HOST", "", "the gateway always connects to the cluster that started it");
        }
        return without.warnings;
    }

    /// @param fitting value that asks for what is so anyway
    private void text(String name, String fitting, String reason) {
        environment.text(name).filter(value -> !value.equals(fitting)).ifPresent(_ -> warn(name, reason));
    }

    /// The same for a switch; what is neither true nor false is another program's.
    private void flag(String name, boolean fitting, String reason) {
        Optional<Boolean> value = environment.text(name).flatMap(Environment::truth);
        value.filter(given -> given != fitting).ifPresent(_ -> warn(name, reason));
    }

    private void warn(String name, String reason) {
        warnings.add(name + " has no effect: " + reason);
    }
}
