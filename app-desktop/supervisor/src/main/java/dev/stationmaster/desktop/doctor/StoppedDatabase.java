package dev.stationmaster.desktop.doctor;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Finds out from its files whether the embedded PostgreSQL will start read-only. The doctor starts no server, so it
/// cannot see the settings of a role or a database.
final class StoppedDatabase {
    private static final Pattern SETTING = Pattern.compile("(?i)\\s*default_transaction_read_only[\\s=]+'?(\\w+).*");
    private static final Pattern TRUE = Pattern.compile("(?i)on|t.*|y.*|1");

    private StoppedDatabase() {}

    static Optional<Finding> unwritable(Path directory) throws IOException {
        Path standby = directory.resolve("standby.signal");
        if (Files.exists(standby)) {
            return Optional.of(Check.DATABASE.failed(
                    "The database will start as a standby, which is read-only.",
                    Remedy.manual("If it is the only copy in use, delete " + standby + ".", List.of())));
        }
        // The last value counts.
        Optional<Path> source = Optional.empty();
        for (Path file : List.of(directory.resolve("postgresql.conf"), directory.resolve("postgresql.auto.conf"))) {
            for (String line :
                    Files.exists(file) ? Files.readAllLines(file, StandardCharsets.ISO_8859_1) : List.<String>of()) {
                Matcher setting = SETTING.matcher(line);
                if (setting.matches()) {
                    source = TRUE.matcher(setting.group(1)).matches() ? Optional.of(file) : Optional.empty();
                }
            }
        }
        return source.map(file -> Check.DATABASE.failed(
                "The database will start read-only: default_transaction_read_only is on.",
                Remedy.manual("Remove that setting from " + file + ".", List.of())));
    }
}
