package dev.stationmaster.engine.bench;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/// The sides of a comparison.
enum ServerKind {
    /// nats-server with its default file store settings, which acknowledge before fsync; or another Stationmaster
    /// build.
    REFERENCE("reference"),

    /// nats-server with `sync_interval: always`, which acknowledges after fsync.
    REFERENCE_FSYNC("reference-fsync"),

    /// This build with its defaults, which acknowledge after fsync.
    OURS("stationmaster");

    private final String title;

    ServerKind(String title) {
        this.title = title;
    }

    String title() {
        return title;
    }

    /// Whether the program is a Stationmaster build, by its name; any other is taken for a nats-server.
    static boolean isStationmaster(Path program) {
        return program.getFileName().toString().startsWith("stationmaster");
    }

    /// The nats-server of the PATH, of Go's folder, or Debian's, which is kept where a user's PATH may not look.
    static Path natsServer() {
        return findProgram("nats-server").orElse(Path.of("nats-server"));
    }

    static Optional<Path> findProgram(String name) {
        String path =
                System.getenv().getOrDefault("PATH", "") + ":" + System.getProperty("user.home") + "/go/bin:/usr/sbin";
        return Stream.of(path.split(":"))
                .map(folder -> Path.of(folder, name))
                .filter(Files::isExecutable)
                .findFirst();
    }
}
