package dev.stationmaster.desktop.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.OutputStream;
import java.io.PrintStream;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.Locale;

/// Keeps what a supervisor reports, so that it can be read after its terminal is gone.
public final class SupervisorLog {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss.SSS", Locale.ROOT);

    private final ClusterOptions options;
    private final BoundedLog log;

    public SupervisorLog(ClusterOptions options) {
        this.options = options;
        this.log = new BoundedLog(options.data().log("supervisor"));
    }

    /// Copies standard error to `logs/supervisor.log` until the result is run.
    public Runnable captureStandardError() {
        PrintStream terminal = System.err;
        System.setErr(tee(terminal));
        return () -> System.setErr(terminal);
    }

    private PrintStream tee(PrintStream terminal) {
        OutputStream both = new OutputStream() {
            @Override
            public void write(int value) {
                write(new byte[] {(byte) value}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) {
                terminal.write(bytes, offset, length);
                log.append(Arrays.copyOfRange(bytes, offset, offset + length), length);
            }
        };
        return new PrintStream(both, true, terminal.charset());
    }

    public void onStarted() {
        LastStart.write(options, "", "");
    }

    public void onStartFailed(ClusterException failure) {
        // The files belong to the supervisor that is running.
        if (failure.exitCode() == ClusterException.DATA_IN_USE || failure.exitCode() == ClusterException.WRONG_USAGE) {
            return;
        }
        LastStart.write(options, failure.code(), failure.text());
        byte[] line = "%s ERROR [main] Supervisor - Failed to start the cluster (%s): %s\n"
                .formatted(
                        TIME.format(LocalDateTime.now(ZoneId.systemDefault())),
                        failure.code(),
                        failure.text().replaceAll("\\p{Cntrl}", " "))
                .getBytes(UTF_8);
        log.append(line, line.length);
    }
}
