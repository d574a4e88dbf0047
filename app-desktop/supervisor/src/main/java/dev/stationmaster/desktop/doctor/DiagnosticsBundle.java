package dev.stationmaster.desktop.doctor;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.stationmaster.desktop.cluster.DataDirectory;
import dev.stationmaster.desktop.logs.LogFeed;
import dev.stationmaster.desktop.logs.LogFilter;
import dev.stationmaster.desktop.logs.LogLevel;
import dev.stationmaster.desktop.logs.LogRecord;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.contract.ClusterView;
import dev.stationmaster.metadata.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// The files of a diagnostics zip, held in memory so that what is listed is what is saved. All content passes the
/// [Redactor]; no file of the data directory is copied.
public final class DiagnosticsBundle {
    private static final int RECORDS_PER_PROCESS = 2_000;
    private static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);

    public record Entry(String name, String description, long bytes) {}

    private record Content(String description, byte[] bytes) {}

    private final Redactor redactor;
    private final Map<String, Content> files = new LinkedHashMap<>();

    public DiagnosticsBundle(Redactor redactor, List<Finding> findings) {
        this.redactor = redactor;
        Map<String, Object> versions = new TreeMap<>(Map.of(
                "stationmaster",
                Release.current().toString(),
                "processors",
                Runtime.getRuntime().availableProcessors()));
        Stream.of("java.version", "java.vendor", "os.name", "os.version", "os.arch")
                .forEach(name -> versions.put(name, System.getProperty(name, "")));
        addJson("versions.json", "Versions of Stationmaster, Java and the system", versions);
        addJson("doctor.json", "Results of the doctor's checks", findings);
    }

    public static String fileName(Instant now) {
        return "stationmaster-diagnostics-" + STAMP.format(now) + ".zip";
    }

    public void addJson(String name, String description, Object value) {
        JsonNode redacted = redactor.json(Json.mapper().valueToTree(value));
        files.put(
                name,
                new Content(
                        description,
                        Json.mapper().writerWithDefaultPrettyPrinter().writeValueAsBytes(redacted)));
    }

    /// Events are left out, because they quote the reasons of dead letters.
    public void addCluster(ClusterView view) {
        ObjectNode cluster = Json.mapper().valueToTree(view);
        cluster.remove("events");
        addJson("cluster.json", "Nodes, Raft groups and partitions", cluster);
    }

    /// Debug records are left out, because they may describe single requests.
    public void addLogs(Function<LogFilter, LogFeed> logs) throws IOException {
        Map<String, Deque<LogRecord>> byProcess = new TreeMap<>();
        logs.apply(new LogFilter(Set.of(), LogLevel.INFO, "", 0, Long.MAX_VALUE))
                .poll(record -> {
                    Deque<LogRecord> newest = byProcess.computeIfAbsent(record.process(), _ -> new ArrayDeque<>());
                    newest.addLast(record);
                    if (newest.size() > RECORDS_PER_PROCESS) {
                        newest.removeFirst();
                    }
                });
        byProcess.forEach((process, records) -> files.put(
                "logs/" + process + ".log",
                new Content(
                        String.format(Locale.ROOT, "Latest log records (%,d)", records.size()),
                        records.stream()
                                .map(redactor::record)
                                .collect(Collectors.joining())
                                .getBytes(UTF_8))));
    }

    public List<Entry> entries() {
        return files.entrySet().stream()
                .map(file -> new Entry(
                        file.getKey(),
                        file.getValue().description(),
                        file.getValue().bytes().length))
                .toList();
    }

    /// Replaces an existing file. A failure leaves it as it was.
    public void save(Path file) throws IOException {
        Path partial = file.resolveSibling(file.getFileName() + "." + UUID.randomUUID() + ".part");
        try {
            try {
                write(partial);
                Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE);
            } finally {
                Files.deleteIfExists(partial);
            }
        } catch (IOException failure) {
            throw new IOException("Failed to write " + file + ": " + DataDirectory.reason(failure), failure);
        }
    }

    private void write(Path file) throws IOException {
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
            for (Map.Entry<String, Content> entry : files.entrySet()) {
                zip.putNextEntry(new ZipEntry(entry.getKey()));
                zip.write(entry.getValue().bytes());
            }
        }
    }
}
