package dev.stationmaster.desktop.cluster;

import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.gateway.contract.ClientProtocol;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/// What `--protocols`, `--local-login` and the `--mqtt-` options ask for. Immutable.
///
/// @param protocols empty: the stored ones
/// @param mqttAnonymous a user, or `""` for none; empty: the stored one
/// @param mqttMaxInflight empty: the stored one
/// @param localLogin empty: the stored one
public record ProtocolChoice(
        Optional<Set<ClientProtocol>> protocols,
        Optional<String> mqttAnonymous,
        Optional<Integer> mqttMaxInflight,
        Optional<Boolean> localLogin) {
    public static final ProtocolChoice UNSPECIFIED = new ProtocolChoice(Optional.empty(), Optional.empty());
    private static final String NONE = "none";

    /// @throws ClusterException for an invalid username or window
    public ProtocolChoice {
        protocols = protocols.map(Set::copyOf);
        mqttAnonymous = mqttAnonymous.map(user -> user.toLowerCase(Locale.ROOT));
        if (!mqttAnonymous.orElse("").matches("[a-z0-9_.@-]{0,60}")) {
            throw ClusterException.wrongUsage("--mqtt-anonymous must be a username of at most 60 characters from a-z,"
                    + " 0-9, _ . @ and -, got '" + mqttAnonymous.orElse("") + "'");
        }
        int inflight = mqttMaxInflight.orElse(1);
        if (inflight < 1 || inflight > NodeConfig.Protocols.MQTT_INFLIGHT_MAX) {
            throw ClusterException.wrongUsage("--mqtt-max-inflight must be between 1 and "
                    + NodeConfig.Protocols.MQTT_INFLIGHT_MAX + ", got " + inflight);
        }
    }

    public ProtocolChoice(Optional<Set<ClientProtocol>> protocols, Optional<String> mqttAnonymous) {
        this(protocols, mqttAnonymous, Optional.empty());
    }

    public ProtocolChoice(
            Optional<Set<ClientProtocol>> protocols,
            Optional<String> mqttAnonymous,
            Optional<Integer> mqttMaxInflight) {
        this(protocols, mqttAnonymous, mqttMaxInflight, Optional.empty());
    }

    public ProtocolChoice withLocalLogin(Optional<Boolean> wanted) {
        return new ProtocolChoice(protocols, mqttAnonymous, mqttMaxInflight, wanted);
    }

    /// @param text such as `mqtt,amqp`, or `none`
    /// @throws ClusterException naming an unknown protocol
    public static Set<ClientProtocol> parse(String text) {
        Set<ClientProtocol> protocols = EnumSet.noneOf(ClientProtocol.class);
        if (!text.strip().equalsIgnoreCase(NONE)) {
            for (String id : text.split(",", -1)) {
                protocols.add(ClientProtocol.of(id.strip().toLowerCase(Locale.ROOT))
                        .orElseThrow(() -> ClusterException.wrongUsage("--protocols must list mqtt, amqp or grpc,"
                                + " separated by commas, or be none, got '" + text + "'")));
            }
        }
        return protocols;
    }

    /// The options of `up` that repeat this choice.
    List<String> arguments() {
        List<String> arguments = new ArrayList<>();
        protocols.ifPresent(
                some -> arguments.add("--protocols=" + (some.isEmpty() ? NONE : String.join(",", ids(some)))));
        mqttAnonymous.ifPresent(user -> arguments.addAll(List.of("--mqtt-anonymous", user)));
        mqttMaxInflight.ifPresent(count -> arguments.add("--mqtt-max-inflight=" + count));
        localLogin.ifPresent(isOn -> arguments.add(isOn ? "--local-login" : "--no-local-login"));
        return arguments;
    }

    static List<String> ids(Set<ClientProtocol> protocols) {
        return protocols.stream().sorted().map(ClientProtocol::id).toList();
    }
}
