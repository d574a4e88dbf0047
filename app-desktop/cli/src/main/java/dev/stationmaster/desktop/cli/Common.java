package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.cluster.DataDirectory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// What every command takes.
final class Common {
    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = "Data directory of the local cluster (default: STATIONMASTER_DATA, or a per-user directory).")
    private @Nullable Path data;

    @Option(names = "--json", description = "Print results and errors as JSON.")
    private boolean json;

    DataDirectory data() {
        return data == null ? DataDirectory.standard(System.getenv()) : new DataDirectory(data);
    }

    boolean json() {
        return json;
    }

    /// Prints a command's result: `value` with `--json`, otherwise `lines`.
    void report(Object value, List<String> lines) {
        Output out = Output.stdout();
        if (json) {
            out.printJson(value);
        } else {
            lines.forEach(out::println);
        }
    }

    void report(Object value, String line) {
        report(value, List.of(line));
    }

    /// A command to copy into a shell that acts on the same data directory.
    String shellCommand(List<String> arguments) {
        List<String> all = new ArrayList<>(arguments);
        if (data != null) {
            all.addAll(List.of("--data", data.toString()));
        }
        return ShellCommand.of(all);
    }
}
