package dev.stationmaster.desktop.cluster;

import dev.stationmaster.gateway.Patience;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.SupervisorClient;
import dev.stationmaster.metadata.ProcessExit;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/// The supervisor of a data directory on this machine, as other programs find it.
public final class LocalSupervisor {
    private static final Duration RETRY_DELAY = Duration.ofMillis(200);

    private LocalSupervisor() {}

    /// Empty when none runs on this data. Where its file is damaged, it may be at the usual place.
    public static Optional<SupervisorClient> find(DataDirectory data) {
        if (!data.isOwned()) {
            return Optional.empty();
        }
        Path socket = SupervisorFile.read(data)
                .filter(file -> !file.isCopiedTo(data))
                .map(SupervisorFile::socket)
                .map(Path::of)
                .orElse(data.run().resolve(ControlSocket.NAME));
        return Optional.of(new SupervisorClient(Optional.of(socket))).filter(SupervisorClient::isThere);
    }

    /// For what cannot be done without one.
    public static SupervisorClient require(DataDirectory data) {
        return find(data)
                .orElseThrow(() -> ClusterException.failed(
                        "SM-NOT-RUNNING", "no cluster is running in " + data + unfinished(data)));
    }

    private static String unfinished(DataDirectory data) {
        return JsonFile.readIfWhole(data.clusterFile(), ClusterIdentity.class)
                .map(ClusterIdentity::scaling)
                .map(intent -> "; " + intent + " continues with the next `stationmaster up`")
                .orElse("");
    }

    /// Stops the whole cluster; returns when its supervisor has ended. Without a supervisor, ends the processes
    /// that a killed one has left.
    ///
    /// @return false when nothing ran
    public static boolean stop(DataDirectory data) {
        return stop(data, Patience.CHANGE);
    }

    /// A supervisor locks the data directory before it accepts requests, and may move the database in between.
    static boolean stop(DataDirectory data, Duration timeout) {
        long deadline = System.nanoTime() + timeout.toNanos();
        do {
            try {
                return stopOnce(data);
            } catch (ClusterException failure) {
                if (failure.exitCode() != ClusterException.DATA_IN_USE) {
                    throw failure;
                }
            } catch (Refusal refusal) {
                if (!refusal.code().equals("SM-STARTING")) {
                    throw refusal;
                }
            }
            LockSupport.parkNanos(RETRY_DELAY.toNanos());
        } while (System.nanoTime() - deadline < 0 && !Thread.currentThread().isInterrupted());
        throw ClusterException.failed(
                "SM-STOP",
                "nothing was stopped: another command, such as `up --postgres` or `recover`, is using " + data
                        + " and did not accept a stop within " + timeout.toSeconds()
                        + " s; retry, or end that command");
    }

    private static boolean stopOnce(DataDirectory data) {
        Optional<SupervisorClient> found = find(data);
        if (found.isEmpty()) {
            return endLeftOvers(data);
        }
        long pid = found.get().status().supervisorPid();
        found.get().stop();
        ProcessHandle.of(pid).ifPresent(LocalSupervisor::awaitEnd);
        return true;
    }

    private static boolean endLeftOvers(DataDirectory data) {
        if (!data.isOwned() || !Files.exists(data.lockFile())) {
            return false;
        }
        try (var _ = DataLock.take(data)) {
            return !LeftOvers.end(data, Programs.STANDARD).isEmpty();
        }
    }

    private static void awaitEnd(ProcessHandle supervisor) {
        if (!ProcessExit.await(supervisor, Patience.CHANGE)) {
            throw ClusterException.failed(
                    "SM-STOP",
                    "the supervisor (pid " + supervisor.pid() + ") is still running after "
                            + Patience.CHANGE.toSeconds() + " s");
        }
    }
}
