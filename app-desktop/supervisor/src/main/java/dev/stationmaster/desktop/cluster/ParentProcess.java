package dev.stationmaster.desktop.cluster;

import dev.stationmaster.metadata.OperatingSystem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// The process that started this one. Immutable.
public final class ParentProcess {
    /// Set by the launcher scripts, which see the parent even if it dies while the JVM starts.
    private static final String PID_PROPERTY = "stationmaster.parent.pid";

    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    /// The launchers between this process and the parent, then the parent. Empty for a container's first process.
    private final List<ProcessHandle> ancestors;

    private final boolean hadExited;

    private ParentProcess(List<ProcessHandle> ancestors, boolean hadExited) {
        this.ancestors = ancestors;
        this.hadExited = hadExited;
    }

    public static ParentProcess ofThisProcess() {
        List<ProcessHandle> ancestors = new ArrayList<>();
        Optional<ProcessHandle> next = ProcessHandle.current().parent();
        while (next.isPresent()) {
            ancestors.add(next.get());
            next = next.filter(ParentProcess::isWindowsLauncher).flatMap(ProcessHandle::parent);
        }
        long original = Long.getLong(PID_PROPERTY, 0);
        boolean hadExited =
                original > 0 && !ancestors.isEmpty() && ancestors.getFirst().pid() != original;
        return new ParentProcess(List.copyOf(ancestors), hadExited);
    }

    /// Windows has no `exec`: a batch file keeps its `cmd.exe`, and jpackage's launcher may start itself again.
    private static boolean isWindowsLauncher(ProcessHandle process) {
        String program = process.info().command().orElse("").toLowerCase(Locale.ROOT);
        return OperatingSystem.current() == OperatingSystem.WINDOWS
                && (program.endsWith("\\cmd.exe") || program.endsWith("\\stationmaster.exe"));
    }

    /// Runs `action` on a daemon thread when the parent, or a launcher in between, has exited.
    public void onExit(Runnable action) {
        if (ancestors.isEmpty()) {
            return;
        }
        Thread.ofPlatform().daemon().name("parent-watch").start(() -> {
            try {
                while (isAlive()) {
                    Thread.sleep(POLL_INTERVAL);
                }
                action.run();
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        });
    }

    /// A zombie counts as alive, but its children already have another parent.
    private boolean isAlive() {
        return !hadExited
                && ancestors.stream().allMatch(ProcessHandle::isAlive)
                && ProcessHandle.current()
                        .parent()
                        .filter(parent -> parent.pid() != ancestors.getFirst().pid())
                        .isEmpty();
    }
}
