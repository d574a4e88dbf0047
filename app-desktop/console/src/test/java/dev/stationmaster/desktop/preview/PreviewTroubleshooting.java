package dev.stationmaster.desktop.preview;

import dev.stationmaster.desktop.doctor.Check;
import dev.stationmaster.desktop.doctor.DiagnosticsBundle;
import dev.stationmaster.desktop.doctor.Finding;
import dev.stationmaster.desktop.doctor.Redactor;
import dev.stationmaster.desktop.doctor.Remedy;
import dev.stationmaster.desktop.link.TroubleshootingLink;
import dev.stationmaster.desktop.logs.LogFeed;
import dev.stationmaster.desktop.logs.LogFilter;
import dev.stationmaster.desktop.logs.LogLevel;
import dev.stationmaster.desktop.logs.LogRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/// Invented logs and findings.
public final class PreviewTroubleshooting implements TroubleshootingLink {
    public final List<LogRecord> records = Collections.synchronizedList(
            new ArrayList<>(
                    List.of(
                            record(240, "supervisor", LogLevel.INFO, "Supervised - node-3: starting -> healthy"),
                            record(
                                    180,
                                    "node-2",
                                    LogLevel.INFO,
                                    "GroupLoop - [group r3-1] Node 2 is the leader in term 7"),
                            record(
                                    120,
                                    "node-1",
                                    LogLevel.WARN,
                                    "OutgoingLink - Cluster connection to memphis-2 (batches) is down: the connection was closed by the peer"),
                            record(
                                    60,
                                    "gateway",
                                    LogLevel.ERROR,
                                    "ManagementSite - GET /api/console/stations failed\njava.io.IOException: closed\n\tat a.B.c(B.java:1)"))));
    public final List<Check> fixed = Collections.synchronizedList(new ArrayList<>());

    private final Runnable beforeResponse;

    /// @param beforeResponse may block or throw, as a cluster that is slow or down
    PreviewTroubleshooting(Runnable beforeResponse) {
        this.beforeResponse = beforeResponse;
    }

    public static LogRecord record(int secondsAgo, String process, LogLevel level, String text) {
        return new LogRecord(PreviewLink.NOW - secondsAgo * 1_000L, process, level, "[main] " + text);
    }

    @Override
    public LogFeed logs(LogFilter filter) {
        return new LogFeed() {
            private int read;

            @Override
            public void poll(Consumer<LogRecord> consumer) {
                beforeResponse.run();
                List<LogRecord> all = List.copyOf(records);
                all.stream().skip(read).filter(filter::matches).forEach(consumer);
                read = all.size();
            }

            @Override
            public List<String> processes() {
                return List.copyOf(records).stream()
                        .map(LogRecord::process)
                        .distinct()
                        .sorted()
                        .toList();
            }
        };
    }

    @Override
    public Optional<Path> logDirectory() {
        return Optional.of(new PreviewCluster().defaultData().resolve("logs"));
    }

    @Override
    public List<Finding> check() {
        beforeResponse.run();
        Remedy start = new Remedy("Start the node.", List.of(List.of("node", "start", "3")), true);
        return List.of(
                new Finding(Check.DISK, Finding.Status.OK, "84 GB free of 250 GB.", Remedy.NONE),
                new Finding(Check.CLOCK, Finding.Status.UNKNOWN, "No node reported its time.", Remedy.NONE),
                fixed.contains(Check.NODES)
                        ? new Finding(Check.NODES, Finding.Status.OK, "3 of 3 running and responding.", Remedy.NONE)
                        : new Finding(
                                Check.NODES, Finding.Status.FAILED, "Node 3 crashed: exited with code 137.", start));
    }

    @Override
    public void fix(Check check) {
        fixed.add(check);
    }

    @Override
    public DiagnosticsBundle diagnostics() throws IOException {
        DiagnosticsBundle bundle = new DiagnosticsBundle(new Redactor(Set.of(), Map.of()), check());
        bundle.addLogs(this::logs);
        return bundle;
    }
}
