package dev.stationmaster.desktop.preview;

import dev.stationmaster.desktop.cluster.NetworkSettings;
import dev.stationmaster.desktop.link.Credentials;
import dev.stationmaster.desktop.link.LinkException;
import dev.stationmaster.desktop.link.LocalCluster;
import dev.stationmaster.desktop.link.MachineCheck;
import dev.stationmaster.gateway.contract.ClientProtocol;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/// A local cluster that never starts anything.
public class PreviewCluster implements LocalCluster {
    public volatile MachineCheck machine =
            new MachineCheck(MachineCheck.Folder.FINE, 84_000_000_000L, 250_000_000_000L, 16_000_000_000L);
    public boolean portTaken;
    public boolean portReserved;
    public boolean mqttPortTaken;
    public volatile boolean isRunning;
    public volatile String waitingRelease = "";
    public volatile NetworkSettings network = new NetworkSettings(
            "127.0.0.1", Map.of(), Set.of(ClientProtocol.MQTT, ClientProtocol.AMQP), NetworkSettings.TLS_OFF, "");
    public volatile String rootPassword = "memphis";
    public volatile String networkFailure = "";

    @Override
    public Path defaultData() {
        return Path.of("/home/ana/.local/share/stationmaster");
    }

    @Override
    public int storedNodes(Path data) {
        return 0;
    }

    @Override
    public MachineCheck machine(Path data) {
        return machine;
    }

    @Override
    public List<PortCheck> check(Plan plan) {
        List<PortCheck> checks = new ArrayList<>();
        int[] ports = {6666, 7770, 8222, 4444, 9000, 7777, 5432};
        String[] names = {"client", "websocket", "monitor", "rest", "api", "exporter", "postgres"};
        for (int i = 0; i < ports.length; i++) {
            boolean taken = portTaken && ports[i] == 9000;
            checks.add(new PortCheck(
                    names[i],
                    i < 3 ? 1 : 0,
                    ports[i],
                    portReserved && ports[i] == 8222
                            ? PortCheck.Finding.RESERVED
                            : taken ? PortCheck.Finding.TAKEN : PortCheck.Finding.FREE,
                    taken ? "php-fpm (pid 812)" : ""));
        }
        PortCheck.Finding mqtt = mqttPortTaken ? PortCheck.Finding.TAKEN : PortCheck.Finding.FREE;
        checks.add(new PortCheck("mqtt", 1, 1883, mqtt, "", mqttPortTaken));
        return checks;
    }

    @Override
    public Running start(Plan plan, Consumer<Step> progress) {
        for (String step : List.of("supervisor", "database", "nodes", "gateway", "login")) {
            progress.accept(new Step(step, Step.Phase.RUNNING, 0));
            progress.accept(new Step(step, Step.Phase.DONE, 812));
        }
        return new Running(
                plan.data(), plan.nodes(), new Credentials(URI.create("http://127.0.0.1:9000"), "root", "memphis"));
    }

    @Override
    public Optional<Running> running(Path data) {
        return isRunning
                ? Optional.of(
                        new Running(data, 3, new Credentials(URI.create("http://127.0.0.1:1"), "root", "memphis")))
                : Optional.empty();
    }

    @Override
    public void stop(Path data) {}

    @Override
    public String waitingRelease(Path data, URI api) {
        return waitingRelease;
    }

    @Override
    public NetworkSettings network(Path data) {
        return network;
    }

    @Override
    public boolean hasDefaultPassword(Path data) {
        return rootPassword.equals("memphis");
    }

    @Override
    public void changeNetwork(Path data, NetworkSettings settings, String newPassword) {
        if (!networkFailure.isEmpty()) {
            throw LinkException.refused("SM-PORT-TAKEN", networkFailure);
        }
        rootPassword = newPassword.isEmpty() ? rootPassword : newPassword;
        network = settings;
    }

    @Override
    public void restart(Path data) {
        waitingRelease = "";
    }
}
