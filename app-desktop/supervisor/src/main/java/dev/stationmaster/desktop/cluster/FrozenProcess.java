package dev.stationmaster.desktop.cluster;

import java.io.IOException;
import java.util.concurrent.TimeUnit;

/// A process that is suspended with SIGSTOP. A shell sends the signal, and sends SIGCONT when its standard input
/// closes. That also happens when this process dies, so a frozen node never outlives its supervisor.
final class FrozenProcess implements AutoCloseable {
    /// The shell ignores the signals that a terminal sends to the whole process group.
    private static final String SCRIPT =
            "trap '' HUP INT QUIT TERM PIPE; kill -STOP \"$1\" || exit; echo; read -r line; kill -CONT \"$1\"";

    private final Process shell;

    private FrozenProcess(Process shell) {
        this.shell = shell;
    }

    /// Returns when the signal is sent. Requires a POSIX system.
    static FrozenProcess freeze(long pid) {
        try {
            Process shell = new ProcessBuilder("/bin/sh", "-c", SCRIPT, "stationmaster-freeze", Long.toString(pid))
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            if (shell.getInputStream().read() < 0) {
                throw new IOException("SIGSTOP was not delivered");
            }
            return new FrozenProcess(shell);
        } catch (IOException cause) {
            throw ClusterException.failed("SM-DRILL", "failed to freeze process " + pid + ": " + cause.getMessage());
        }
    }

    /// Resumes the process.
    @Override
    public void close() {
        try {
            shell.getOutputStream().close();
            shell.waitFor(5, TimeUnit.SECONDS);
        } catch (IOException cause) {
            throw ClusterException.failed("SM-DRILL", "failed to resume a frozen process: " + cause.getMessage());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
