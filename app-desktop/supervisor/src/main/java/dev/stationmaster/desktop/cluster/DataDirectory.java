package dev.stationmaster.desktop.cluster;

import dev.stationmaster.metadata.DurableFiles;
import dev.stationmaster.metadata.OperatingSystem;
import dev.stationmaster.metadata.OwnerOnly;
import java.io.File;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;

/// Where a cluster keeps everything: `postgres`, `node-<k>`, `logs`, `run`. Immutable.
public record DataDirectory(Path root) {
    /// Names the default directory. `stationmaster run` sets it for its command.
    public static final String VARIABLE = "STATIONMASTER_DATA";

    public DataDirectory {
        root = root.toAbsolutePath().normalize();
    }

    /// That of [#VARIABLE], or else the user's own, by operating system.
    public static DataDirectory standard(Map<String, String> environment) {
        String named = environment.getOrDefault(VARIABLE, "");
        if (!named.isEmpty()) {
            return new DataDirectory(Path.of(named));
        }
        Path home = Path.of(System.getProperty("user.home"));
        OperatingSystem os = OperatingSystem.current();
        if (os == OperatingSystem.WINDOWS) {
            String local = environment.getOrDefault(
                    "LOCALAPPDATA", home.resolve("AppData/Local").toString());
            return new DataDirectory(Path.of(local, "Stationmaster", "data"));
        }
        if (os == OperatingSystem.MACOS) {
            return new DataDirectory(home.resolve("Library/Application Support/Stationmaster/data"));
        }
        String share = environment.getOrDefault("XDG_DATA_HOME", "");
        Path base = share.isEmpty() ? home.resolve(".local/share") : Path.of(share);
        return new DataDirectory(base.resolve("stationmaster"));
    }

    /// Whether no cluster was ever started in it.
    public boolean isNew() {
        return !Files.exists(secretsFile());
    }

    /// Whether a cluster has ever been ready here.
    public boolean hasRun() {
        return Files.exists(credentialsFile())
                || (Files.exists(root.resolve("gateway")) && !Files.exists(firstStartMarker()));
    }

    /// Whether the embedded database exists, or a dump that the next start loads.
    public boolean hasDatabase() {
        return Files.exists(postgres().resolve("PG_VERSION")) || Files.exists(root.resolve("postgres-dump.zip"));
    }

    /// Makes the directories that every cluster has; readable by the owner alone.
    void create() {
        CodePage.requireUsable(root);
        try {
            DurableFiles.createDirectories(root);
            for (Path directory : new Path[] {run(), logs()}) {
                Files.createDirectories(directory);
            }
            OwnerOnly.maybeRestrict(run());
        } catch (IOException cause) {
            throw new ClusterException(
                    "SM-DATA",
                    ClusterException.FAILED,
                    "cannot use the data directory " + root + ": " + reason(cause),
                    cause);
        }
    }

    Path run() {
        return root.resolve("run");
    }

    Path logs() {
        return root.resolve("logs");
    }

    Path node(int number) {
        return root.resolve("node-" + number);
    }

    Path postgres() {
        return root.resolve("postgres");
    }

    Path postgresPrograms() {
        return postgresPrograms(System.getProperty("java.class.path"));
    }

    /// A package has PostgreSQL's programs beside its JARs; a checkout unpacks them among the data.
    Path postgresPrograms(String classPath) {
        Path jar = Path.of(classPath.split(File.pathSeparator, 2)[0]).toAbsolutePath();
        Path packaged = jar.resolveSibling("postgres-bin");
        return Files.isDirectory(packaged) ? packaged : root.resolve("postgres-bin");
    }

    Path log(String process) {
        return logs().resolve(process + ".log");
    }

    Path lockFile() {
        return run().resolve("lock");
    }

    Path supervisorFile() {
        return run().resolve("supervisor.json");
    }

    Path credentialsFile() {
        return run().resolve("credentials.json");
    }

    /// Exists until a start has reached a database that later starts use too. The gateway creates its directory before
    /// that.
    Path firstStartMarker() {
        return run().resolve("first-start");
    }

    Path portsFile() {
        return run().resolve("ports.json");
    }

    Path pidsFile() {
        return run().resolve("pids.json");
    }

    /// Copies of releases that still run and are no longer installed.
    Path keptReleases() {
        return run().resolve("release");
    }

    Path clusterFile() {
        return root.resolve("cluster.json");
    }

    /// The certificates that the cluster made.
    public Path tls() {
        return root.resolve("tls");
    }

    Path tlsFile() {
        return root.resolve("tls.json");
    }

    Path proxiesFile() {
        return root.resolve("proxies.json");
    }

    Path networkFile() {
        return root.resolve("network.json");
    }

    Path protocolsFile() {
        return root.resolve("protocols.json");
    }

    Path diskLimitFile() {
        return root.resolve("disk-limit.json");
    }

    Path memoryFile() {
        return root.resolve("memory.json");
    }

    Path secretsFile() {
        return root.resolve("secrets.json");
    }

    /// What went wrong without the class names that files' exceptions put in their messages.
    public static String reason(IOException cause) {
        return switch (cause) {
            case FileSystemException file
            when file.getReason() != null -> file.getReason() + " (" + file.getFile() + ")";
            case AccessDeniedException file -> "permission denied (" + file.getFile() + ")";
            case NoSuchFileException file -> "no such file or directory (" + file.getFile() + ")";
            case FileAlreadyExistsException file -> "file already exists (" + file.getFile() + ")";
            default -> cause.getClass().getSimpleName().replace("Exception", "") + " " + cause.getMessage();
        };
    }

    @Override
    public String toString() {
        return root.toString();
    }
}
