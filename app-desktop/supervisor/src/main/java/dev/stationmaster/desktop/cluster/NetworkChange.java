package dev.stationmaster.desktop.cluster;

import dev.stationmaster.gateway.contract.ClientProtocol;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// Changes the [NetworkSettings] of a local cluster. A running cluster is restarted, and returns to its previous
/// settings if it does not start with the new ones. Calls block.
public final class NetworkChange {
    /// Starts and stops the cluster.
    interface Lifecycle {
        boolean isRunning();

        void stop();

        void start(ClusterOptions options) throws InterruptedException;
    }

    /// The contents of the files that hold the settings.
    private record Saved(SavedNetwork network, ProtocolSettings protocols, TlsChoice tls) {
        void write(DataDirectory data) {
            JsonFile.write(data.tlsFile(), tls);
            JsonFile.write(data.protocolsFile(), protocols);
            network.write(data);
        }
    }

    private final DataDirectory data;
    private final Lifecycle cluster;
    private final Function<String, PortCheck> portChecks;

    public NetworkChange(DataDirectory data) {
        this(data, detached(data), PortCheck::new);
    }

    NetworkChange(DataDirectory data, Lifecycle cluster, Function<String, PortCheck> portChecks) {
        this.data = data;
        this.cluster = cluster;
        this.portChecks = portChecks;
    }

    private static Lifecycle detached(DataDirectory data) {
        return new Lifecycle() {
            @Override
            public boolean isRunning() {
                return LocalSupervisor.find(data).isPresent();
            }

            @Override
            public void stop() {
                LocalSupervisor.stop(data);
            }

            @Override
            public void start(ClusterOptions options) throws InterruptedException {
                DetachedSupervisor.start(options);
            }
        };
    }

    /// The settings of the running cluster, or else those of the next start.
    public NetworkSettings current() {
        Saved saved = read(cluster.isRunning());
        Map<PortKey, Integer> ports = new EnumMap<>(PortKey.class);
        for (PortKey key : PortKey.values()) {
            ports.put(key, saved.network().port(new ClusterPorts.Name(key, 1)));
        }
        return new NetworkSettings(
                saved.network().host(),
                ports,
                saved.protocols().wanted(),
                saved.tls().mode().isEmpty()
                        ? NetworkSettings.TLS_OFF
                        : saved.tls().mode(),
                saved.protocols().mqttAnonymous(),
                saved.protocols().localLogin());
    }

    public boolean hasDefaultPassword() {
        return JsonFile.read(data.secretsFile(), Secrets.class)
                .map(secrets -> secrets.rootPassword().equals(ClusterOptions.DEFAULT_PASSWORD))
                .orElse(true);
    }

    /// @param rootPassword `""` keeps the present one; a new one stays even if the settings are rolled back
    /// @throws ClusterException if the settings are refused before anything has changed, or were rolled back
    public void apply(NetworkSettings wanted, String rootPassword) throws InterruptedException {
        boolean isRunning = cluster.isRunning();
        Saved before = read(isRunning);
        Saved after = merge(before, wanted);
        requireCredentials(after, rootPassword);
        requireNewPorts(before, after, isRunning);
        if (!rootPassword.isEmpty()) {
            RootPassword.reset(data, rootPassword);
        }
        if (!isRunning) {
            save(after);
            return;
        }
        cluster.stop();
        try {
            start(after);
        } catch (InterruptedException cancelled) {
            save(before);
            throw cancelled;
        } catch (ClusterException failure) {
            String passwordNote = rootPassword.isEmpty() ? "" : "Root keeps the new password. ";
            if (failure.code().equals("SM-STOPPED")) {
                save(before);
                throw ClusterException.failed(
                        failure.code(),
                        "The cluster was stopped during the restart. " + passwordNote
                                + "The next start uses the previous settings.");
            }
            throw rollBack(before, failure, passwordNote);
        }
    }

    /// A running cluster may use what is not saved: the ports of `--ports auto`, or the options of an earlier release.
    private Saved read(boolean isRunning) {
        data.requireClaimable();
        SavedNetwork network = SavedNetwork.read(data);
        if (isRunning) {
            LastStart start = LastStart.read(data);
            network = network.withHost(start.host()).withBases(start.bases()).withOrigins(start.allowedOrigins());
            if (start.portsAuto()) {
                network = network.withPorts(new ClusterPorts(PortChoice.saved(data)));
            }
        }
        return new Saved(
                network,
                ProtocolSettings.of(ClusterOptions.builder(data).build()),
                JsonFile.read(data.tlsFile(), TlsChoice.class).orElse(TlsChoice.UNSAID));
    }

    private static Saved merge(Saved before, NetworkSettings wanted) {
        Map<PortKey, Integer> changed = new EnumMap<>(PortKey.class);
        wanted.ports().forEach((key, port) -> {
            if (port != before.network().port(new ClusterPorts.Name(key, 1))) {
                changed.put(key, port);
            }
        });
        return new Saved(
                before.network().withHost(wanted.host()).withBases(new PortBases(changed)),
                before.protocols()
                        .with(new ProtocolChoice(Optional.of(wanted.protocols()), Optional.of(wanted.mqttAnonymous()))
                                .withLocalLogin(Optional.of(wanted.localLogin()))),
                new TlsChoice(wanted.tls(), "", "", "").over(before.tls()));
    }

    private void requireCredentials(Saved after, String rootPassword) {
        ClusterOptions options =
                ClusterOptions.builder(data).host(after.network().host()).build();
        Secrets secrets = JsonFile.read(data.secretsFile(), Secrets.class)
                .orElseThrow(() ->
                        ClusterException.failed("SM-DATA", "There is no cluster in " + data + " yet. Start it first."));
        Secrets.requirePassword(options, rootPassword.isEmpty() ? secrets.rootPassword() : rootPassword);
        secrets.requireToken(options);
    }

    /// Finds most conflicts without stopping the cluster.
    private void requireNewPorts(Saved before, Saved after, boolean isRunning) {
        int nodes = PortSurvey.storedNodes(data);
        Set<ClientProtocol> protocols = after.protocols().wanted();
        Map<String, Integer> previous = ClusterPorts.fixed(
                        nodes, before.protocols().wanted(), PortBases.NONE, before.network())
                .byName();
        ClusterPorts next = ClusterPorts.fixed(nodes, protocols, PortBases.NONE, after.network());
        PortCheck check = portChecks.apply(after.network().host());
        for (ClusterPorts.Name name : ClusterPorts.names(nodes, protocols)) {
            int port = next.of(name.key(), name.node());
            boolean isUnchanged = previous.getOrDefault(name.toString(), 0) == port;
            if (!isUnchanged && !(isRunning && previous.containsValue(port)) && !check.isFree(port)) {
                throw new ClusterException(
                        "SM-PORT-TAKEN",
                        ClusterException.PORT_TAKEN,
                        "Port " + port + " (" + name.words() + ") is in use"
                                + PortHolder.of(port)
                                        .map(holder -> " by " + holder)
                                        .orElse(" or reserved")
                                + ". Nothing has changed.");
            }
        }
    }

    private void start(Saved settings) throws InterruptedException {
        save(settings);
        cluster.start(ClusterOptions.standard(data));
    }

    /// The doctor suggests the options of the last start, which must not bring back the replaced settings.
    private void save(Saved settings) {
        boolean keepsPorts = SavedNetwork.read(data).hasPortsOf(settings.network());
        data.create();
        settings.write(data);
        LastStart last = LastStart.read(data);
        ClusterOptionsBuilder next = ClusterOptions.builder(data);
        if (keepsPorts) {
            next.portsAuto(last.portsAuto()).bases(last.bases());
        }
        LastStart.write(next.build(), last.code(), last.message());
    }

    private ClusterException rollBack(Saved before, ClusterException failure, String kept) throws InterruptedException {
        String result;
        try {
            start(before);
            result = "It is running with the previous settings again.";
        } catch (ClusterException again) {
            result = "It did not start with the previous settings either, and is stopped: " + again.text();
        }
        return new ClusterException(
                failure.code(),
                failure.exitCode(),
                "The cluster did not start with the new settings: " + failure.text() + ". " + kept + result,
                failure);
    }
}
