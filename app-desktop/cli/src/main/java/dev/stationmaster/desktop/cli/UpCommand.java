package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.cluster.ClusterException;
import dev.stationmaster.desktop.cluster.ClusterOptions;
import dev.stationmaster.desktop.cluster.ClusterOptionsBuilder;
import dev.stationmaster.desktop.cluster.Credentials;
import dev.stationmaster.desktop.cluster.DataDirectory;
import dev.stationmaster.desktop.cluster.DetachedSupervisor;
import dev.stationmaster.desktop.cluster.ExternalDatabase;
import dev.stationmaster.desktop.cluster.MachineAddress;
import dev.stationmaster.desktop.cluster.NetworkSettings;
import dev.stationmaster.desktop.cluster.PortBases;
import dev.stationmaster.desktop.cluster.ProcessSession;
import dev.stationmaster.desktop.cluster.Programs;
import dev.stationmaster.desktop.cluster.ProtocolChoice;
import dev.stationmaster.desktop.cluster.StartedCluster;
import dev.stationmaster.desktop.cluster.Supervisor;
import dev.stationmaster.desktop.cluster.SupervisorLog;
import dev.stationmaster.desktop.cluster.TemporaryCluster;
import dev.stationmaster.desktop.cluster.TemporarySupervisor;
import dev.stationmaster.desktop.cluster.TlsChoice;
import dev.stationmaster.engine.input.Variables;
import dev.stationmaster.gateway.Environment;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// Starts a cluster; in the foreground this process is its supervisor.
@Command(
        name = "up",
        mixinStandardHelpOptions = true,
        description = "Start the local cluster. It runs in the foreground until Ctrl-C, unless --detach is given.")
final class UpCommand implements Callable<Integer> {
    private static final List<String> NOT_TEMPORARY =
            List.of("--data", "--cluster", "--detach", "--host", "--ports", "--port-base", "--postgres");

    @Spec
    private @Nullable CommandSpec spec;

    @Mixin
    private final Common common = new Common();

    @Option(
            names = "--nodes",
            paramLabel = "N",
            description = "Number of nodes: 1, 3 or 5 (default: the previous number, initially 1).")
    private @Nullable Integer nodes;

    @Option(
            names = "--node-memory",
            paramLabel = "SIZE",
            description = "Maximum heap per node, such as 512m or 2g; saved for later starts. With auto, the nodes "
                    + "share a quarter of the machine's memory, 384m to 2g each (default: auto).")
    private @Nullable String nodeMemory;

    @Option(
            names = "--disk-limit",
            paramLabel = "SIZE",
            description =
                    "Maximum size of the messages stored on each node, such as 10GB; saved for later starts. A node "
                            + "at its limit rejects new messages (default: none).")
    private @Nullable String diskLimit;

    @Option(
            names = "--host",
            paramLabel = "ADDRESS",
            description =
                    "Address to listen on, such as 0.0.0.0 to allow other devices; saved for later starts (default: initially 127.0.0.1).")
    private @Nullable String host;

    @Option(
            names = "--ports",
            paramLabel = "auto|free",
            description = "With free, move only the ports that are in use, and save them for later starts. With auto, "
                    + "choose all ports; later starts with auto use them again.")
    private @Nullable String ports;

    @Option(
            names = "--port-base",
            paramLabel = "KEY=PORT,...",
            description =
                    "First port of each kind, such as client=6666,rest=4444; saved for later starts, except with --ports auto.")
    private @Nullable String portBase;

    @Mixin
    private final ProtocolOptions protocols = new ProtocolOptions();

    @Option(names = "--local-login", description = ProtocolOptions.LOCAL_LOGIN + " Saved for later starts.")
    private boolean localLogin;

    @Option(names = "--no-local-login", description = "Require a login from programs on this machine again.")
    private boolean noLocalLogin;

    @Option(
            names = "--password",
            paramLabel = "PASSWORD",
            parameterConsumer = VerbatimValue.class,
            description = "Password for the root user, set at the first start; - reads it from standard input.")
    private @Nullable String password;

    @Option(
            names = "--sync",
            paramLabel = "always|interval",
            description = "When to fsync: before each ack (always), or periodically (interval) (default: the "
                    + "previous setting, initially always).")
    private @Nullable String sync;

    @Option(
            names = "--postgres",
            paramLabel = "URL",
            description = "JDBC URL of an external PostgreSQL database to use instead of the bundled one.")
    private @Nullable String postgres;

    @Option(
            names = "--allow-origin",
            paramLabel = "URL",
            description = "Allow browser requests from this origin, in addition to local ones. Repeatable."
                    + " Saved for later starts; 'none' clears the list.")
    private @Nullable List<String> allowedOrigins;

    @Option(
            names = "--trusted-proxy",
            split = ",",
            paramLabel = "ADDRESS",
            description =
                    "IP address or CIDR range of a reverse proxy whose X-Forwarded-* and Forwarded headers are trusted. Repeatable. Saved for later starts; 'none' clears the list.")
    private @Nullable List<String> trustedProxies;

    @Option(
            names = "--token",
            paramLabel = "TOKEN",
            parameterConsumer = VerbatimValue.class,
            description = "Connection token that authenticates as any user, including root; saved for later starts."
                    + " Use '' to remove it.")
    private @Nullable String token;

    @Option(
            names = "--tls",
            arity = "0..1",
            fallbackValue = TlsChoice.SOME,
            paramLabel = "on|mutual|off",
            description = "Enable TLS on all client ports, with certificates generated in DIR/tls; saved for later "
                    + "starts. Mutual TLS also requires client certificates.")
    private String tls = "";

    @Option(
            names = "--tls-cert",
            paramLabel = "FILE",
            description = "Server certificate (PEM) to use instead of a generated one. Reloaded when it changes.")
    private @Nullable Path certificate;

    @Option(names = "--tls-key", paramLabel = "FILE", description = "Private key (PEM) of the server certificate.")
    private @Nullable Path key;

    @Option(
            names = "--tls-ca",
            paramLabel = "FILE",
            description = "CA certificates (PEM) to verify client certificates. Implies --tls=mutual.")
    private @Nullable Path authorities;

    @Option(names = "--detach", description = "Run the cluster in the background, and return when it is ready.")
    private boolean detach;

    @Option(
            names = "--temporary",
            description = "Start a cluster for tests, with its own directory, free ports, all protocols and a random"
                    + " password. Prints one line of JSON when it is ready. The cluster and its data are removed when"
                    + " this command or its parent process ends.")
    private boolean temporary;

    @Option(
            names = "--definitions",
            paramLabel = "FILE",
            description = "With --temporary, a definitions file to apply before the cluster is reported ready.")
    private @Nullable Path definitions;

    @Option(names = TemporarySupervisor.OPTION, hidden = true)
    private boolean supervisesTemporary;

    @Option(names = DetachedSupervisor.STOP_ON_INPUT, hidden = true)
    private boolean stopsOnInput;

    @Override
    public Integer call() throws InterruptedException {
        if (temporary) {
            return runTemporary();
        }
        if (definitions != null) {
            throw ClusterException.wrongUsage("--definitions requires --temporary. For another cluster, run"
                    + " 'stationmaster definitions apply' after the start");
        }
        DataDirectory data = common.data();
        data.requireClaimable();
        ClusterOptions options = options(data);
        if (supervisesTemporary) {
            new TemporarySupervisor(options, Programs.STANDARD)
                    .run(
                            started -> Output.stdout().printJson(CommandLineMain.JSON.readTree(started.toJson())),
                            UpCommand::notice);
            return 0;
        }
        if (detach) {
            say(DetachedSupervisor.start(options), options, Output.stdout());
            return 0;
        }
        if (stopsOnInput) {
            ProcessSession.detach();
        }
        SupervisorLog log = new SupervisorLog(options);
        // The standard error of a detached supervisor is a log file already.
        Runnable endCapture = stopsOnInput ? () -> {} : log.captureStandardError();
        try {
            return supervise(options, log);
        } catch (ClusterException failure) {
            log.onStartFailed(failure);
            throw failure.exitCode() == ClusterException.DATA_IN_USE ? inUse(failure) : failure;
        } finally {
            endCapture.run();
        }
    }

    /// Replaces the lock's general advice by the command for this directory.
    private ClusterException inUse(ClusterException failure) {
        String holder = failure.text().replaceFirst("; stop it with .*", "");
        return new ClusterException(
                failure.code(),
                failure.exitCode(),
                "A cluster is already running: " + holder + ". Use another directory, or stop it with: "
                        + common.shellCommand(List.of("down")),
                failure);
    }

    private int runTemporary() throws InterruptedException {
        for (String option : NOT_TEMPORARY) {
            if (Objects.requireNonNull(spec).commandLine().getParseResult().hasMatchedOption(option)) {
                throw ClusterException.wrongUsage(option + " cannot be combined with --temporary: a temporary cluster"
                        + " has its own directory and database, uses free ports on 127.0.0.1, and ends with its"
                        + " parent process");
            }
        }
        ClusterOptions options = withCommonSettings(TemporaryStart.options(password, protocolChoice()))
                .token(Optional.ofNullable(token))
                .build();
        TemporaryStart start = TemporaryStart.launch(options, definitions);
        Thread stop = new Thread(() -> endBySignal(start.cluster()::close), "stop");
        Runtime.getRuntime().addShutdownHook(stop);
        try (TemporaryCluster cluster = start.cluster()) {
            Output out = Output.stdout();
            out.printJson(start.awaitReady().readyLine());
            // Without a reader, nobody knows the addresses.
            if (!out.isClosed()) {
                cluster.awaitStopped();
            }
        } catch (RuntimeException cause) {
            if (forget(stop)) {
                throw cause;
            }
        }
        return 0;
    }

    private int supervise(ClusterOptions options, SupervisorLog log) throws InterruptedException {
        Supervisor supervisor = new Supervisor(options, Programs.STANDARD);
        Thread stop = new Thread(() -> endBySignal(supervisor::stop), "stop");
        Runtime.getRuntime().addShutdownHook(stop);
        if (stopsOnInput) {
            Thread.ofPlatform().daemon().name("input").start(UpCommand::exitOnInput);
        }
        try {
            StartedCluster started = supervisor.start(UpCommand::notice);
            log.onStarted();
            say(started, options, Output.stdout());
        } catch (RuntimeException | Error cause) {
            if (forget(stop)) {
                supervisor.stop();
                throw cause;
            }
        }
        supervisor.awaitStopped();
        return 0;
    }

    @SuppressWarnings("SystemExitOutsideMain") // the way that a signal takes
    private static void exitOnInput() {
        try {
            if (System.in.read() >= 0) {
                System.exit(0);
            }
        } catch (IOException gone) {
            LoggerFactory.getLogger(UpCommand.class)
                    .debug("Failed to read standard input; the parent process has probably exited", gone);
        }
    }

    /// Ctrl-C, SIGTERM and a normal end come by here. A clean stop is a success, whatever asked for it.
    private static void endBySignal(Runnable stop) {
        stop.run();
        Output.stdout().flush();
        Runtime.getRuntime().halt(0);
    }

    /// A start that failed has stopped what it began, and an exit code of its own. When a signal was first, it
    /// counts, and the failure is its doing.
    ///
    /// @return false after a signal
    private static boolean forget(Thread hook) {
        try {
            return Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException signalled) {
            LoggerFactory.getLogger(UpCommand.class).debug("Already shutting down after a signal");
            return false;
        }
    }

    private ClusterOptions options(DataDirectory data) {
        if (ports != null && !List.of("auto", "free").contains(ports)) {
            throw ClusterException.wrongUsage(
                    "Invalid --ports '" + ports + "': expected auto or free. To set port numbers, use --port-base");
        }
        return withCommonSettings(ClusterOptions.builder(data))
                .host(host)
                .portsAuto("auto".equals(ports))
                .movesTakenPorts("free".equals(ports))
                .bases(portBase == null ? PortBases.NONE : PortBases.parse(portBase))
                .password(given(password, "STATIONMASTER_PASSWORD").or(() -> firstPassword(data, Variables.all())))
                .postgresUrl(given(postgres, "STATIONMASTER_POSTGRES").map(UpCommand::withEnvironment))
                .token(given(token, "STATIONMASTER_TOKEN"))
                .protocols(protocolChoice())
                .build();
    }

    /// The settings that mean the same for a temporary cluster.
    private ClusterOptionsBuilder withCommonSettings(ClusterOptionsBuilder builder) {
        return builder.nodes(Optional.ofNullable(nodes))
                .sync(Optional.ofNullable(sync))
                .allowedOrigins(List.of("none").equals(allowedOrigins) ? List.of() : allowedOrigins)
                .tls(new TlsChoice(tls, whole(certificate), whole(key), whole(authorities)))
                .nodeMemory(Optional.ofNullable(nodeMemory))
                .trustedProxies(Optional.ofNullable(trustedProxies)
                        .map(given -> given.equals(List.of("none")) ? List.of() : given))
                .diskLimit(Optional.ofNullable(diskLimit));
    }

    /// The next start may be from another folder.
    private static String whole(@Nullable Path file) {
        return file == null ? "" : file.toAbsolutePath().toString();
    }

    /// Root's password as compose files of Memphis.dev name it. It counts at the first start alone, for root may have
    /// changed it since.
    static Optional<String> firstPassword(DataDirectory data, Map<String, String> environment) {
        return data.isNew() ? new Environment(environment).text("ROOT_PASSWORD") : Optional.empty();
    }

    private static String withEnvironment(String url) {
        return ExternalDatabase.withCredentials(
                url,
                Variables.get("STATIONMASTER_POSTGRES_USER").orElse(""),
                Variables.get("STATIONMASTER_POSTGRES_PASSWORD").orElse(""));
    }

    /// The option, or the environment where it is left out.
    private static Optional<String> given(@Nullable String option, String variable) {
        return Optional.ofNullable(option).or(() -> Variables.get(variable));
    }

    private static void notice(String text) {
        Output.stderr().printNotice(text);
    }

    private void say(StartedCluster started, ClusterOptions options, Output out) {
        boolean hasTls = started.api().startsWith("https:");
        if (!options.isLocal() && !hasTls) {
            notice("Listening on " + options.host()
                    + " without TLS. Anyone on the network can read or modify passwords, tokens and"
                    + " messages in transit, and reach the monitoring and cluster ports. Use --tls to prevent this");
        }
        started.problems().forEach(UpCommand::notice);
        started.warnings().forEach(UpCommand::notice);
        started.protocols().warnings().forEach(UpCommand::notice);
        if (common.json()) {
            out.printJson(CommandLineMain.JSON.readTree(started.toJson()));
        } else {
            String clients =
                    started.nodes().stream().map(StartedCluster.Node::client).collect(Collectors.joining("  "));
            out.printf(
                    "Stationmaster is running: %s%d %s, ready after %.1f s%n",
                    started.problems().isEmpty()
                            ? ""
                            : (started.nodes().size() - started.problems().size()) + " of ",
                    started.nodes().size(),
                    started.nodes().size() == 1 ? "node" : "nodes",
                    started.startupMs() / 1000.0);
            out.println("  clients     " + clients);
            ProtocolLines.of(
                            started.nodes().stream()
                                    .map(StartedCluster.Node::protocols)
                                    .toList(),
                            started.protocols(),
                            12)
                    .forEach(out::println);
            out.println("  HTTP        " + started.rest());
            out.println("  dashboard   " + started.api());
            out.println("  metrics     " + started.exporter());
            if (options.host().equals(NetworkSettings.ALL_ADDRESSES)) {
                MachineAddress.all()
                        .forEach(address ->
                                out.println("  network     " + address.host() + " (" + address.interfaceName() + ")"));
            }
            if (hasTls) {
                out.println("  TLS files   " + options.data().tls());
            }
            out.println("  login       " + login(options.data()));
            out.println("  data        " + started.data());
            out.println(detach ? "To stop it, run: " + common.shellCommand(List.of("down")) : "Press Ctrl-C to stop.");
        }
    }

    /// Only the documented default password is printed, because this output often goes to a log.
    private static String login(DataDirectory data) {
        boolean isDefault = Credentials.read(data)
                .filter(credentials -> credentials.rootPassword().equals(ClusterOptions.DEFAULT_PASSWORD))
                .isPresent();
        return isDefault
                ? "user root, password " + ClusterOptions.DEFAULT_PASSWORD
                : "user root, with the password that was set ('user passwd root' resets it)";
    }

    private ProtocolChoice protocolChoice() {
        if (localLogin && noLocalLogin) {
            throw ClusterException.wrongUsage("--local-login and --no-local-login cannot be combined");
        }
        return protocols
                .choice()
                .withLocalLogin(localLogin || noLocalLogin ? Optional.of(localLogin) : Optional.empty());
    }
}
