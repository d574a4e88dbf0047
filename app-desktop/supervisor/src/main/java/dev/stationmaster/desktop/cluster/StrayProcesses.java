package dev.stationmaster.desktop.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.stationmaster.engine.contract.StopTimeouts;
import dev.stationmaster.metadata.EmbeddedDatabase;
import dev.stationmaster.metadata.OperatingSystem;
import dev.stationmaster.metadata.ProcessExit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Nodes, gateways and PostgreSQL servers of a data directory that its supervisor does not own.
///
/// Only a process's own arguments prove that it belongs to the directory. A pid file does not: pids are reused, and the
/// copy of a data directory has the pid files of the original.
public final class StrayProcesses {
    private static final Duration EXIT_TIMEOUT = StopTimeouts.NODE_KILL;
    private static final String INITDB = "initdb";
    private static final String INITDB_DIRECTORY = "--pgdata=";

    /// Arguments that tell our PostgreSQL programs from those that the user runs in the same directory.
    private static final String INITDB_USER = "--username=stationmaster";

    private static final String SERVER_SETTING = "cluster_name=stationmaster";

    public record Stray(String name, ProcessHandle process) {
        @Override
        public String toString() {
            return name + " (pid " + process.pid() + ")";
        }
    }

    private final DataDirectory data;

    public StrayProcesses(DataDirectory data) {
        this.data = data;
    }

    /// Windows does not report the arguments of other processes.
    public static boolean isSupported() {
        return OperatingSystem.current() != OperatingSystem.WINDOWS;
    }

    /// @param supervisorPid 0 if no supervisor is running
    public List<Stray> find(long supervisorPid) {
        if (!data.isOwned()) {
            return List.of();
        }
        return ProcessHandle.allProcesses()
                .flatMap(process -> identify(process).map(name -> new Stray(name, process)).stream())
                .filter(stray -> stray.process()
                        .parent()
                        .filter(parent -> parent.pid() == supervisorPid)
                        .isEmpty())
                .toList();
    }

    /// Without a supervisor this holds the directory's lock, so that the processes of a starting one are not taken
    /// for strays.
    ///
    /// @throws ClusterException if a supervisor is starting
    public void end(long supervisorPid) {
        if (!data.isOwned()) {
            return;
        }
        if (supervisorPid != 0) {
            find(supervisorPid).forEach(stray -> end(stray.process()));
            return;
        }
        try (var _ = DataLock.take(data)) {
            find(0).forEach(this::end);
        }
    }

    /// Ends all processes of a directory that is about to be deleted. PostgreSQL is not killed, because it would leave
    /// its shared memory.
    void discard() {
        List<Stray> strays = find(0);
        strays.stream()
                .filter(stray -> !List.of(Database.NAME, INITDB).contains(stray.name()))
                .forEach(stray -> stray.process().destroyForcibly());
        strays.forEach(this::end);
    }

    private void end(Stray stray) {
        if (stray.name().equals(Database.NAME)) {
            // A fast shutdown, which does not wait for clients as SIGTERM does.
            EmbeddedDatabase.endLeftOver(new EmbeddedDatabase.Config(
                    data.postgres(), data.postgresPrograms(), 1, "unused", data.log(Database.NAME)));
        }
        end(stray.process());
    }

    private static void end(ProcessHandle process) {
        process.destroy();
        if (!awaitExit(process)) {
            process.destroyForcibly();
            awaitExit(process);
        }
    }

    private static boolean awaitExit(ProcessHandle process) {
        return ProcessExit.await(process, EXIT_TIMEOUT);
    }

    private Optional<String> identify(ProcessHandle process) {
        List<String> arguments = arguments(process);
        for (int i = 1; i + 1 < arguments.size(); i++) {
            String before = arguments.get(i - 1);
            String value = arguments.get(i + 1);
            if (i == 1
                    && before.endsWith("/postgres")
                    && arguments.get(i).equals("-D")
                    && arguments.contains(SERVER_SETTING)
                    && isSame(process, value, data.postgres())) {
                return Optional.of(Database.NAME);
            }
            if (i == 1
                    && before.endsWith("/" + INITDB)
                    && arguments.get(i).startsWith(INITDB_DIRECTORY)
                    && value.equals(INITDB_USER)
                    && isSame(process, arguments.get(i).substring(INITDB_DIRECTORY.length()) + "/..", data.root())) {
                return Optional.of(INITDB);
            }
            boolean isOurs =
                    before.equals(Programs.STANDARD.nodeMain()) || before.equals(Programs.STANDARD.gatewayMain());
            int slash = value.lastIndexOf('/');
            if (isOurs
                    && arguments.get(i).equals("--config")
                    && slash > 0
                    && isSame(process, value.substring(0, slash), data.run())) {
                return Optional.of(value.substring(slash + 1).replace(".json", ""));
            }
        }
        return Optional.empty();
    }

    /// On Linux the path is resolved as the process sees it, which differs in a container.
    private static boolean isSame(ProcessHandle process, String argument, Path directory) {
        String root = OperatingSystem.current() == OperatingSystem.LINUX ? "/proc/" + process.pid() + "/root" : "";
        try {
            return argument.startsWith("/") && Files.isSameFile(Path.of(root + argument), directory);
        } catch (IOException | InvalidPathException _) {
            return false;
        }
    }

    /// Including the program. On Linux, Java omits arguments that are as long as a class path.
    private static List<String> arguments(ProcessHandle process) {
        if (OperatingSystem.current() != OperatingSystem.LINUX) {
            ProcessHandle.Info info = process.info();
            return Stream.concat(
                            info.command().stream(), info.arguments().stream().flatMap(Arrays::stream))
                    .toList();
        }
        try {
            return List.of(
                    new String(Files.readAllBytes(Path.of("/proc/" + process.pid() + "/cmdline")), UTF_8).split("\0"));
        } catch (IOException _) {
            return List.of();
        }
    }
}
