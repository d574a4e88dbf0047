package dev.stationmaster.desktop.link;

import dev.stationmaster.desktop.cluster.ClusterException;
import dev.stationmaster.desktop.cluster.ClusterOptions;
import dev.stationmaster.desktop.cluster.DataDirectory;
import dev.stationmaster.desktop.cluster.DetachedSupervisor;
import dev.stationmaster.desktop.cluster.LocalSupervisor;
import dev.stationmaster.desktop.cluster.NetworkChange;
import dev.stationmaster.desktop.cluster.NetworkSettings;
import dev.stationmaster.desktop.cluster.PortSurvey;
import dev.stationmaster.desktop.cluster.StartedCluster;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.SupervisorClient;
import dev.stationmaster.gateway.contract.SupervisorStatus;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;

/// The local cluster behind a supervisor of its own, which is started detached and outlives the console.
public final class SupervisedCluster implements LocalCluster {
    private final DataDirectory standard;

    /// @param data the folder to use when the user names no other
    public SupervisedCluster(Path data) {
        this.standard = new DataDirectory(data);
    }

    @Override
    public Path defaultData() {
        return standard.root();
    }

    @Override
    public int storedNodes(Path data) {
        return asked(() -> PortSurvey.storedNodes(new DataDirectory(data)));
    }

    @Override
    public MachineCheck machine(Path data) {
        return MachineCheck.of(data);
    }

    @Override
    public List<PortCheck> check(Plan plan) {
        return asked(() -> PortSurvey.of(options(plan)).stream()
                .map(found -> new PortCheck(
                        found.key().name().toLowerCase(Locale.ROOT),
                        found.node(),
                        found.port(),
                        switch (found.state()) {
                            case FREE -> PortCheck.Finding.FREE;
                            case TAKEN -> PortCheck.Finding.TAKEN;
                            case RESERVED -> PortCheck.Finding.RESERVED;
                        },
                        found.holder(),
                        found.isOptional()))
                .toList());
    }

    @Override
    public Running start(Plan plan, Consumer<Step> progress) throws InterruptedException {
        DataDirectory data = new DataDirectory(plan.data());
        try (StartWatch watch = new StartWatch(data, plan.nodes(), progress)) {
            watch.start();
            StartedCluster started = DetachedSupervisor.start(options(plan));
            watch.done();
            return new Running(data.root(), started.nodes().size(), rootCredentials(data, started.api()));
        } catch (ClusterException failure) {
            throw said(failure);
        }
    }

    @Override
    public Optional<Running> running(Path data) {
        return access(data)
                .map(found -> new Running(
                        new DataDirectory(data).root(), found.brokers().size(), found.root()));
    }

    /// How the owner of the data directory reaches its cluster.
    ///
    /// @param brokers `host:port` of each node
    public record Access(Credentials root, List<String> brokers) {}

    /// Empty if no cluster is running.
    public Optional<Access> access(Path data) {
        DataDirectory directory = new DataDirectory(data);
        return asked(() -> LocalSupervisor.find(directory)
                .map(SupervisorClient::status)
                .filter(SupervisorStatus::running)
                .map(status -> new Access(
                        rootCredentials(directory, status.api()),
                        status.nodes().stream()
                                .map(SupervisorStatus.Node::client)
                                .toList())));
    }

    @Override
    public void stop(Path data) {
        asked(() -> LocalSupervisor.stop(new DataDirectory(data)));
    }

    @Override
    public String waitingRelease(Path data, URI api) {
        return asked(() -> LocalSupervisor.find(new DataDirectory(data))
                .map(SupervisorClient::status)
                .filter(status -> URI.create(status.api()).equals(api))
                .map(status -> status.release().waiting())
                .orElse(""));
    }

    @Override
    public void restart(Path data) {
        asked(() -> LocalSupervisor.require(new DataDirectory(data)).restart());
    }

    @Override
    public NetworkSettings network(Path data) {
        return asked(new NetworkChange(new DataDirectory(data))::current);
    }

    @Override
    public boolean hasDefaultPassword(Path data) {
        return asked(new NetworkChange(new DataDirectory(data))::hasDefaultPassword);
    }

    @Override
    public void changeNetwork(Path data, NetworkSettings settings, String rootPassword) throws InterruptedException {
        try {
            new NetworkChange(new DataDirectory(data)).apply(settings, rootPassword);
        } catch (ClusterException failure) {
            throw said(failure);
        } catch (Refusal failure) {
            throw LinkException.refused(failure.code(), failure.text());
        }
    }

    private static ClusterOptions options(Plan plan) {
        DataDirectory data = new DataDirectory(plan.data());
        data.requireClaimable();
        return ClusterOptions.builder(data)
                .nodes(Optional.of(plan.nodes()))
                .movesTakenPorts(plan.freePorts())
                .build();
    }

    private static Credentials rootCredentials(DataDirectory data, String api) {
        dev.stationmaster.desktop.cluster.Credentials kept = dev.stationmaster.desktop.cluster.Credentials.read(data)
                .orElseThrow(() -> LinkException.refused(
                        "SM-CREDENTIALS",
                        "the cluster in " + data + " is running, but its credentials cannot be read"));
        return new Credentials(URI.create(api), kept.rootUser(), kept.rootPassword(), kept.tls());
    }

    private static <T> T asked(Callable<T> question) {
        try {
            return question.call();
        } catch (ClusterException failure) {
            throw said(failure);
        } catch (Refusal failure) {
            throw LinkException.refused(failure.code(), failure.text());
        } catch (RuntimeException failure) {
            throw failure;
        } catch (Exception impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    private static LinkException said(ClusterException failure) {
        return LinkException.refused(failure.code(), failure.text());
    }
}
