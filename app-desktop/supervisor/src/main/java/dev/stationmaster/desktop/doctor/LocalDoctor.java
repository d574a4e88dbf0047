package dev.stationmaster.desktop.doctor;

import dev.stationmaster.desktop.cluster.ClusterException;
import dev.stationmaster.desktop.cluster.DataDirectory;
import dev.stationmaster.desktop.cluster.DataInspection;
import dev.stationmaster.desktop.cluster.HealthProbe;
import dev.stationmaster.desktop.cluster.LastStart;
import dev.stationmaster.desktop.cluster.LocalSupervisor;
import dev.stationmaster.desktop.cluster.PortState;
import dev.stationmaster.desktop.cluster.PortSurvey;
import dev.stationmaster.desktop.cluster.StrayProcesses;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.cluster.RecoveryAdvice;
import dev.stationmaster.gateway.contract.AttentionView;
import dev.stationmaster.gateway.contract.ClusterView;
import dev.stationmaster.gateway.contract.StandardPorts;
import dev.stationmaster.gateway.contract.SupervisorStatus;
import dev.stationmaster.metadata.Release;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Examines a data directory and the cluster that runs on it, if any. An instance describes one moment.
public final class LocalDoctor {
    private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(20);
    private static final String NOT_RUNNING = "The cluster is not running.";

    private final DataInspection inspection;
    private final DataDirectory data;
    private final LastStart lastStart;
    private final Optional<SupervisorStatus> status;

    /// Why a running supervisor gave no status; `""` otherwise.
    private final String supervisorProblem;

    private LocalDoctor(DataInspection inspection, Optional<SupervisorStatus> status, String supervisorProblem) {
        this.inspection = inspection;
        this.data = inspection.data();
        this.lastStart = LastStart.read(data);
        this.status = status;
        this.supervisorProblem = supervisorProblem;
    }

    /// Asks the supervisor and the nodes for their state.
    public static LocalDoctor examine(DataDirectory data) {
        DataInspection inspection = new DataInspection(data);
        try {
            return new LocalDoctor(inspection, inspection.status().map(HealthProbe::assessWithRetry), "");
        } catch (Refusal refusal) {
            return new LocalDoctor(inspection, Optional.empty(), sentence(refusal.text()));
        }
    }

    public Optional<SupervisorStatus> status() {
        return status;
    }

    /// Runs all checks side by side. One that fails or times out is unknown.
    ///
    /// @param view the gateway's view, if it responds
    public List<Finding> findings(Optional<ClusterView> view) {
        return findings(view, Optional::empty);
    }

    /// @param problems requests the gateway's list of problems
    public List<Finding> findings(Optional<ClusterView> view, Supplier<Optional<AttentionView>> problems) {
        try {
            data.requireClaimable();
        } catch (ClusterException unusable) {
            return unusableDirectory(unusable);
        }
        List<CompletableFuture<Finding>> results = Stream.of(Check.values())
                .map(check -> CompletableFuture.supplyAsync(
                                () -> tryRun(check, view, problems),
                                Thread.ofVirtual().name("doctor")::start)
                        .completeOnTimeout(
                                check.unknown("The check timed out after " + CHECK_TIMEOUT.toSeconds() + " s."),
                                CHECK_TIMEOUT.toSeconds(),
                                TimeUnit.SECONDS))
                .toList();
        return results.stream().map(CompletableFuture::join).toList();
    }

    /// The other checks would take the user's files for those of a cluster.
    private static List<Finding> unusableDirectory(ClusterException cause) {
        Remedy remedy = Remedy.manual(
                "Name the directory of your cluster with --data, and run Stationmaster as its owner.", List.of());
        return Stream.of(Check.values())
                .map(check -> check == Check.PERMISSIONS
                        ? check.failed(sentence(cause.text()), remedy)
                        : check.unknown("The data directory cannot be used."))
                .toList();
    }

    /// Applies the automatic remedy of a check, if it has one.
    public void fix(Check check) throws IOException {
        data.requireClaimable();
        switch (check) {
            case PERMISSIONS -> new PermissionCheck(inspection).fix();
            case PROCESSES -> new StrayProcesses(data).end(supervisorPid());
            case NODES, REPLICAS ->
                nodes().stream()
                        .filter(node -> node.isDown() && !node.hasLostDisk())
                        .forEach(node -> LocalSupervisor.require(data).node("node-start", node.id()));
            case PORTS, DISK, MEMORY, CLOCK, VERSION, DATABASE, GATEWAY, PROBLEMS -> {}
        }
    }

    private Finding tryRun(Check check, Optional<ClusterView> view, Supplier<Optional<AttentionView>> problems) {
        boolean needsSupervisor = Set.of(Check.PORTS, Check.PROCESSES, Check.DATABASE, Check.GATEWAY, Check.REPLICAS)
                .contains(check);
        if (needsSupervisor && !supervisorProblem.isEmpty()) {
            return check.unknown(supervisorProblem);
        }
        List<ClusterView.Group> groups = view.map(ClusterView::groups).orElse(List.of());
        try {
            Finding finding = switch (check) {
                case PORTS -> status.map(this::portsOfRunningCluster).orElseGet(this::portsOfNextStart);
                case DISK -> disk();
                case MEMORY -> memory();
                case CLOCK -> NodeChecks.clockProblem(nodes()).orElseGet(this::clock);
                case PERMISSIONS -> new PermissionCheck(inspection).run();
                case PROCESSES -> processes();
                case VERSION -> version();
                case DATABASE -> new DatabaseCheck(inspection, status, restart(lastStart.command())).run(problems);
                case NODES -> status.isPresent() ? NodeChecks.nodes(nodes(), groups) : stoppedNodes();
                case GATEWAY -> status.map(this::gateway).orElse(check.unknown(NOT_RUNNING));
                case REPLICAS -> status.isPresent() ? NodeChecks.replicas(nodes(), groups) : check.unknown(NOT_RUNNING);
                case PROBLEMS -> status.isPresent() ? ProblemsCheck.of(problems.get()) : check.unknown(NOT_RUNNING);
            };
            return finding.isProblem() && isDiskExhausted() ? ExhaustedDisk.advise(finding) : finding;
        } catch (IOException | RuntimeException failure) {
            return check.unknown(sentence("Failed to run the check: " + failure.getMessage()));
        }
    }

    private Finding portsOfNextStart() {
        List<PortSurvey.Finding> ports = lastStart.surveyPorts(data);
        List<MachineChecks.TakenPort> taken = ports.stream()
                .filter(port -> port.state() != PortState.FREE && !port.isOptional())
                .map(port -> new MachineChecks.TakenPort(
                        port.port(), port.key().name().toLowerCase(Locale.ROOT), port.holder()))
                .toList();
        List<String> warnings = ports.stream()
                .filter(PortSurvey.Finding::isOptional)
                .map(PortSurvey.Finding::warning)
                .toList();
        return ports(taken, warnings, "All " + ports.size() + " ports of the next start are free.");
    }

    /// A process that runs holds its ports; another program may have taken those of one that does not,
    /// unless they have passed to another node.
    private Finding portsOfRunningCluster(SupervisorStatus running) {
        Map<Integer, String> released = new TreeMap<>();
        for (SupervisorStatus.Node node : running.nodes()) {
            if (node.pid() == null) {
                Stream.concat(
                                Stream.of(node.client(), node.websocket(), node.monitor(), node.cluster(), node.link()),
                                node.protocols().all().stream())
                        .forEach(address ->
                                released.put(URI.create("tcp://" + address).getPort(), "node " + node.id()));
            }
        }
        StandardPorts standard = running.standardPorts();
        if (standard != null) {
            standard.open().forEach(released::remove);
            // Without a holder, they are about to be opened or belong to a node that is down.
            if (standard.node() != 0) {
                standard.closed().forEach(port -> released.put(port, "node 1"));
            }
        }
        if (running.gateway().pid() == null) {
            Stream.of(running.rest(), running.api(), running.exporter())
                    .forEach(url -> released.put(URI.create(url).getPort(), "gateway"));
        }
        if (running.postgres().state().equals("restarting")) {
            released.put(running.postgres().port(), "postgres");
        }
        List<MachineChecks.TakenPort> taken = new ArrayList<>();
        // Binding a port for a moment could fail the start that is in progress.
        if (running.state().equals("running")) {
            released.forEach((port, use) -> DataInspection.portHolder(port)
                    .ifPresent(holder -> taken.add(new MachineChecks.TakenPort(port, use, holder))));
        }
        return ports(taken, running.protocols().warnings(), "No other program holds a port of the cluster.");
    }

    /// @param warnings about protocols that are off
    private Finding ports(List<MachineChecks.TakenPort> taken, List<String> warnings, String otherwise) {
        if (!taken.isEmpty()) {
            return MachineChecks.portsTaken(taken, restart(lastStart.commandOnFreePorts()));
        }
        return warnings.isEmpty()
                ? Check.PORTS.ok(otherwise)
                : Check.PORTS.warning(
                        String.join(". ", warnings) + ".",
                        Remedy.manual(
                                "Fix the cause and start the cluster again. If you do not need the protocol, leave it"
                                        + " out of --protocols.",
                                restart(lastStart.command())));
    }

    private Finding disk() {
        Finding volumes = MachineChecks.disk(volumes());
        if (volumes.isProblem() && status.isEmpty() && supervisorProblem.isEmpty()) {
            return volumes.withRemedy(Remedy.manual("Free space on the volume.", List.of()));
        }
        if (volumes.status() == Finding.Status.FAILED) {
            return isDiskExhausted() ? volumes.withRemedy(ExhaustedDisk.FREE_SPACE) : volumes;
        }
        return NodeChecks.diskFull(nodes()).orElse(volumes);
    }

    private boolean isDiskExhausted() {
        return volumes().stream().anyMatch(ExhaustedDisk::isExhausted);
    }

    private List<MachineChecks.Volume> volumes() {
        Path existing = Stream.iterate(data.root(), Objects::nonNull, Path::getParent)
                .filter(Files::exists)
                .findFirst()
                .orElse(data.root());
        return Stream.concat(Stream.of(existing, inspection.postgres()), inspection.nodeDirectories().stream())
                .map(MachineChecks.Volume::of)
                .toList();
    }

    private Finding memory() {
        DataInspection.Memory memory = inspection.memory();
        long larger = Math.min(2 * memory.heapMebibytes(), memory.machineMebibytes() / memory.nodes());
        List<List<String>> grow =
                larger > memory.heapMebibytes() ? restart(lastStart.command("--node-memory", larger + "m")) : List.of();
        return NodeChecks.memoryFull(nodes(), grow)
                .orElseGet(() -> MachineChecks.memory(memory, restart(lastStart.command("--node-memory", "auto"))));
    }

    private Finding clock() {
        File[] logs = Objects.requireNonNullElse(inspection.logs().toFile().listFiles(), new File[0]);
        long lastWrite = Stream.of(logs).mapToLong(File::lastModified).max().orElse(0);
        Optional<Finding> setBack = MachineChecks.clockSetBack(Instant.ofEpochMilli(lastWrite), Instant.now());
        if (setBack.isPresent() || status.isEmpty()) {
            return setBack.orElse(Check.CLOCK.ok("The system clock is not behind the stored data."));
        }
        Map<Integer, Duration> offsets = new TreeMap<>();
        status.get().nodes().stream()
                .filter(node -> node.health() != null)
                .forEach(node -> DataInspection.clockOffset(node).ifPresent(offset -> offsets.put(node.id(), offset)));
        return MachineChecks.nodeClocks(offsets, restart(lastStart.command()));
    }

    private Finding processes() {
        if (!StrayProcesses.isSupported()) {
            return Check.PROCESSES.unknown("This system does not report which data directory a process uses.");
        }
        List<StrayProcesses.Stray> strays = new StrayProcesses(data).find(supervisorPid());
        String names = strays.stream().map(Object::toString).collect(Collectors.joining(", "));
        return strays.isEmpty()
                ? Check.PROCESSES.ok("No leftover processes.")
                : Check.PROCESSES.failed(
                        "Leftover processes use this data directory without a supervisor: " + names + ".",
                        Remedy.automatic("Stop these processes.", Check.PROCESSES));
    }

    private Finding version() throws IOException {
        Optional<String> refused = Optional.of(lastStart)
                .filter(start -> status.isEmpty() && start.code().endsWith("-VERSION"))
                .map(start -> "The last start failed: " + start.message());
        Optional<String> newer = inspection
                .newerFormat()
                .map(text -> "A newer release wrote the data: " + text)
                .or(() -> refused);
        if (newer.isPresent()) {
            return Check.VERSION.failed(
                    sentence(newer.get()),
                    Remedy.manual(
                            "Install the newer release, or restore a backup from before the upgrade. Then start the cluster.",
                            restart(lastStart.command())));
        }
        String waiting = status.map(running -> running.release().waiting()).orElse("");
        return waiting.isEmpty()
                ? Check.VERSION.ok(
                        "No data of a release newer than " + Release.current().version() + " found.")
                : Check.VERSION.warning(
                        "Release " + waiting + " is installed, but the cluster is running another one.",
                        Remedy.manual("Perform a rolling restart.", List.of(List.of("restart"))));
    }

    private Finding stoppedNodes() {
        if (!supervisorProblem.isEmpty()) {
            return Check.NODES.warning(
                    supervisorProblem,
                    Remedy.manual(
                            "Check again in a moment. If this persists, read the supervisor's log.",
                            List.of(List.of("logs", "--process", "supervisor"))));
        }
        if (RecoveryAdvice.isDiskLost(lastStart.message())) {
            return Check.NODES.failed(
                    sentence("The last start failed: " + lastStart.message()),
                    Remedy.manual(
                            "Bring the disks back and start the cluster. If they are lost, see what a recovery would lose; add --yes to recover.",
                            List.of(List.of("recover"))));
        }
        List<List<String>> start = restart(lastStart.command());
        return lastStart.code().isEmpty() || lastStart.code().equals("SM-STOPPED")
                ? Check.NODES.warning(NOT_RUNNING, Remedy.manual("Start the cluster.", start))
                : Check.NODES.failed(
                        sentence("The last start failed: " + lastStart.message()),
                        Remedy.manual(
                                "Fix the cause, then start the cluster again. Add the other options of the failed start, such as --postgres or --tls.",
                                start));
    }

    private Finding gateway(SupervisorStatus running) {
        String state = running.gateway().state();
        return switch (state) {
            case "healthy" -> Check.GATEWAY.ok("Running at " + running.api() + ".");
            case "unknown" ->
                Check.GATEWAY.failed(
                        "The gateway is not responding.",
                        Remedy.manual("If it stays unresponsive, restart the cluster.", restart(lastStart.command())));
            default ->
                Check.GATEWAY.failed(
                        "The gateway is " + state + ".",
                        Remedy.manual(
                                "The supervisor starts it automatically. If it exits again, its log has the cause.",
                                List.of(List.of("logs", "--process", "gateway"))));
        };
    }

    private List<NodeFacts> nodes() {
        return status.map(NodeFacts::of).orElse(List.of());
    }

    private long supervisorPid() {
        return status.map(SupervisorStatus::supervisorPid).orElse(0L);
    }

    private List<List<String>> restart(List<String> command) {
        List<String> up = Stream.concat(command.stream(), lastStart.unsavedDefaults(data).stream())
                .toList();
        return status.isPresent() ? List.of(List.of("down"), up) : List.of(up);
    }

    static String sentence(String text) {
        return text.isEmpty()
                ? text
                : Character.toUpperCase(text.charAt(0)) + text.substring(1) + (text.endsWith(".") ? "" : ".");
    }
}
