package dev.stationmaster.desktop.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.gateway.contract.ClientProtocol;
import dev.stationmaster.gateway.contract.SupervisorStatus;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The protocols of a cluster beside NATS, stored in `protocols.json` for later starts. A used data directory without
/// that file is from an earlier release, and serves none: an upgrade must not open a port.
///
/// @param protocols by ID; those of a later release are ignored
/// @param mqttAnonymous the user of MQTT clients without credentials, `""` for none
/// @param mqttMaxInflight null for the default
record ProtocolSettings(
        List<String> protocols,
        String mqttAnonymous,
        @Nullable Integer mqttMaxInflight,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean localLogin) {
    static final ProtocolSettings NEW_CLUSTER =
            new ProtocolSettings(List.of(ClientProtocol.MQTT.id(), ClientProtocol.AMQP.id()), "");
    private static final ProtocolSettings EARLIER_RELEASE = new ProtocolSettings(List.of(), "");

    ProtocolSettings {
        protocols = List.copyOf(Objects.requireNonNullElse(protocols, List.of()));
        mqttAnonymous = Objects.requireNonNullElse(mqttAnonymous, "");
    }

    ProtocolSettings(List<String> protocols, String mqttAnonymous) {
        this(protocols, mqttAnonymous, null, false);
    }

    /// The settings that a start with these options would use.
    static ProtocolSettings of(ClusterOptions options) {
        DataDirectory data = options.data();
        return JsonFile.read(data.protocolsFile(), ProtocolSettings.class)
                .orElseGet(() -> data.isNew() && PortSurvey.storedNodes(data) == 0 ? NEW_CLUSTER : EARLIER_RELEASE)
                .with(options.protocols());
    }

    /// Stores and returns the settings of this start. Call it before a new cluster is formed, after which it would
    /// look like one of an earlier release.
    static ProtocolSettings update(ClusterOptions options) {
        DataDirectory data = options.data();
        // Refuses the directory of a later release before anything is written to it.
        boolean isFormed = ClusterIdentity.load(data).isPresent();
        ProtocolSettings settings = of(options);
        ProtocolSettings stored =
                JsonFile.read(data.protocolsFile(), ProtocolSettings.class).orElse(EARLIER_RELEASE);
        if (!isFormed || !settings.equals(stored)) {
            JsonFile.write(data.protocolsFile(), settings);
        }
        return settings;
    }

    ProtocolSettings with(ProtocolChoice choice) {
        return new ProtocolSettings(
                choice.protocols().map(ProtocolChoice::ids).orElse(protocols),
                choice.mqttAnonymous().orElse(mqttAnonymous),
                choice.mqttMaxInflight().orElse(mqttMaxInflight),
                choice.localLogin().orElse(localLogin));
    }

    Set<ClientProtocol> wanted() {
        return protocols.stream().flatMap(id -> ClientProtocol.of(id).stream()).collect(Collectors.toUnmodifiableSet());
    }

    /// What `up` and `status` report about a start with these ports.
    SupervisorStatus.Protocols report(ClusterOptions options, PortAssignment assignment) {
        return new SupervisorStatus.Protocols(
                assignment.ports().protocols().contains(ClientProtocol.MQTT) ? mqttAnonymous : "",
                Stream.concat(assignment.warnings().stream(), unusedOptions(options).stream())
                        .toList(),
                localLogin);
    }

    private List<String> unusedOptions(ClusterOptions options) {
        return Arrays.stream(ClientProtocol.values())
                .filter(protocol -> !wanted().contains(protocol))
                .filter(protocol -> options.bases().names(protocol)
                        || (protocol == ClientProtocol.MQTT
                                && !options.protocols()
                                        .mqttAnonymous()
                                        .orElse("")
                                        .isEmpty()))
                .map(protocol -> protocol.title() + " is off, so its options have no effect; add " + protocol.id()
                        + " to `--protocols`")
                .toList();
    }

    /// The part of a node's configuration that serves these protocols.
    NodeConfig.Protocols forNode(Set<ClientProtocol> served, ToIntFunction<PortKey> port) {
        ToIntFunction<ClientProtocol> portOrOff =
                protocol -> served.contains(protocol) ? port.applyAsInt(PortKey.of(protocol)) : -1;
        return new NodeConfig.Protocols(
                portOrOff.applyAsInt(ClientProtocol.MQTT),
                portOrOff.applyAsInt(ClientProtocol.AMQP),
                portOrOff.applyAsInt(ClientProtocol.GRPC),
                mqttAnonymous,
                Objects.requireNonNullElse(mqttMaxInflight, NodeConfig.Protocols.MQTT_INFLIGHT_DEFAULT),
                localLogin);
    }
}
