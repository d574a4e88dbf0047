package dev.stationmaster.metadata.embedded;

import dev.stationmaster.metadata.EmbeddedDatabaseException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Checks PostgreSQL programs that the user has installed.
public final class InstalledPrograms {
    private static final Pattern VERSION = Pattern.compile("\\(PostgreSQL\\) (\\d+)");
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private InstalledPrograms() {}

    /// See [dev.stationmaster.metadata.EmbeddedDatabase#findInstalled].
    public static Path find(Path directory) {
        Path named = directory.toAbsolutePath().normalize();
        Path prefix = named.endsWith("bin") && !Files.isDirectory(named.resolve("bin"))
                ? named.resolveSibling(".").normalize()
                : named;
        Binaries programs = Binaries.installed(prefix);
        for (String name : List.of("postgres", "initdb", "pg_ctl")) {
            if (!Files.isExecutable(programs.program(name))) {
                throw unusable(programs.program(name) + " is missing or not executable");
            }
        }
        Path server = programs.program("postgres");
        Matcher version;
        try {
            version = VERSION.matcher(Program.run(List.of(server.toString(), "--version"), TIMEOUT));
        } catch (IOException e) {
            throw unusable(server + " --version failed: " + e.getMessage());
        }
        String found = version.find() ? version.group(1) : "unknown";
        if (!found.equals(Integer.toString(MajorUpgrade.BUNDLED_VERSION))) {
            throw unusable(server + " has version " + found);
        }
        return prefix;
    }

    private static EmbeddedDatabaseException unusable(String reason) {
        return new EmbeddedDatabaseException(
                "SM-DATABASE-PLATFORM",
                reason + "; expected an installation of PostgreSQL " + MajorUpgrade.BUNDLED_VERSION
                        + ", with its programs in a directory named bin");
    }
}
