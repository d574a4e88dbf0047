package dev.stationmaster.metadata.embedded;

import dev.stationmaster.metadata.EmbeddedDatabase;
import dev.stationmaster.metadata.OperatingSystem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Command lines of PostgreSQL's programs. Durable, on the loopback only, and small: it serves one cluster's control
/// plane.
final class ServerSettings {
    /// In effect at each start, whatever a configuration file says.
    private static final List<Map.Entry<String, String>> SETTINGS = List.of(
            Map.entry("listen_addresses", "127.0.0.1"),
            Map.entry("unix_socket_directories", ""),
            Map.entry("fsync", "on"),
            // On macOS nothing else flushes the disk's own cache, as the brokers do.
            Map.entry(
                    "wal_sync_method",
                    OperatingSystem.current() == OperatingSystem.MACOS ? "fsync_writethrough" : "fdatasync"),
            Map.entry("synchronous_commit", "on"),
            Map.entry("full_page_writes", "on"),
            Map.entry("max_connections", "40"),
            Map.entry("superuser_reserved_connections", "0"),
            Map.entry("reserved_connections", "0"),
            // Memory and processes. Reads by worker processes would cost three of them.
            Map.entry("shared_buffers", "16MB"),
            Map.entry("work_mem", "2MB"),
            Map.entry("maintenance_work_mem", "16MB"),
            Map.entry("io_method", "sync"),
            Map.entry("max_worker_processes", "0"),
            Map.entry("max_parallel_workers", "0"),
            Map.entry("max_logical_replication_workers", "0"),
            Map.entry("autovacuum_max_workers", "1"),
            Map.entry("autovacuum_naptime", "5min"),
            Map.entry("jit", "off"),
            Map.entry("huge_pages", "off"),
            Map.entry("wal_level", "minimal"),
            Map.entry("max_wal_senders", "0"),
            Map.entry("min_wal_size", "32MB"),
            Map.entry("max_wal_size", "128MB"),
            Map.entry("timezone", "UTC"),
            Map.entry("log_timezone", "UTC"),
            Map.entry("log_line_prefix", "%m [%p] "),
            Map.entry("log_min_messages", "warning"),
            Map.entry("log_checkpoints", "off"),
            Map.entry("cluster_name", "stationmaster"));

    /// These follow and override the others for a disposable database.
    private static final List<Map.Entry<String, String>> DISPOSABLE = List.of(
            Map.entry("fsync", "off"),
            Map.entry("full_page_writes", "off"),
            // Files in the data directory; a killed server would leave those in /dev/shm.
            Map.entry("dynamic_shared_memory_type", Binaries.isWindows() ? "windows" : "mmap"));

    private ServerSettings() {}

    static List<String> initdb(Path program, Path directory, Path passwordFile, String user) {
        return List.of(
                program.toString(),
                "--pgdata=" + directory,
                "--username=" + user,
                "--pwfile=" + passwordFile,
                "--auth=scram-sha-256",
                // Key stretching adds nothing to a cluster's 192 random bits, and costs each new JVM 0.1 s.
                "--set=scram_iterations=16",
                "--encoding="
                        + templateEncoding(
                                OperatingSystem.current(),
                                program.toAbsolutePath().toString()),
                "--locale=C",
                // Two segments of the usual 16 MB would be half of a new data directory.
                "--wal-segsize=4",
                "--no-instructions");
    }

    /// `initdb` puts the path of its own files into SQL, on Windows in the system's code page, which a UTF-8 database
    /// rejects. `SQL_ASCII` accepts any bytes. Our own database is created in UTF-8 either way.
    static String templateEncoding(OperatingSystem system, String program) {
        boolean ascii = StandardCharsets.US_ASCII.newEncoder().canEncode(program);
        return system == OperatingSystem.WINDOWS && !ascii ? "SQL_ASCII" : "UTF8";
    }

    static List<String> server(Path program, EmbeddedDatabase.Config config) {
        List<String> command = new ArrayList<>(
                List.of(program.toString(), "-D", config.dataDirectory().toString(), "-p", "" + config.port()));
        settings(config).forEach(setting -> command.addAll(List.of("-c", setting.getKey() + "=" + setting.getValue())));
        return command;
    }

    /// A server that opens no port, and runs the statements on its standard input.
    static List<String> singleUser(Path program, EmbeddedDatabase.Config config) {
        List<String> command = server(program, config);
        command.add(1, "--single");
        command.addAll(List.of("-c", "exit_on_error=on", "postgres"));
        return command;
    }

    /// The same as a configuration file.
    static List<String> lines(EmbeddedDatabase.Config config) {
        List<String> lines = new ArrayList<>(List.of("port = " + config.port()));
        settings(config).forEach(setting -> lines.add(setting.getKey() + " = '" + setting.getValue() + "'"));
        return lines;
    }

    /// Whether the latest server of a data directory was started with these settings, by any release. PostgreSQL
    /// records its command line there; on Windows the settings are in a file.
    static boolean wereUsedIn(Path dataDirectory) {
        return contains(dataDirectory.resolve("postmaster.opts"), "\"cluster_name=stationmaster\"")
                || contains(dataDirectory.resolve("postgresql.auto.conf"), "cluster_name = 'stationmaster'");
    }

    private static boolean contains(Path file, String text) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1).contains(text);
        } catch (IOException _) {
            return false;
        }
    }

    private static Stream<Map.Entry<String, String>> settings(EmbeddedDatabase.Config config) {
        return config.isDisposable() ? Stream.concat(SETTINGS.stream(), DISPOSABLE.stream()) : SETTINGS.stream();
    }
}
