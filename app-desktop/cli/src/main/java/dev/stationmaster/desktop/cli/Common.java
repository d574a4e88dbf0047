package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.cluster.DataDirectory;
import dev.stationmaster.desktop.cluster.DefaultDataDirectory;
import dev.stationmaster.engine.input.InvalidInputException;
import dev.stationmaster.engine.input.UserPaths;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// What every command takes.
final class Common {
    private static final AtomicBoolean HAS_PRINTED_NOTICE = new AtomicBoolean();

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = "Data directory of the local cluster (default: STATIONMASTER_DATA, or a per-user directory).")
    private @Nullable Path data;

    @Option(names = "--json", description = "Print results and errors as JSON.")
    private boolean json;

    /// Empty unless the arguments are only `--json` and `--data DIR`, each at most once and with a plain path.
    static Optional<Common> tryParse(List<String> arguments) {
        Common common = new Common();
        for (int i = 0; i < arguments.size(); i++) {
            if (arguments.get(i).equals("--json") && !common.json) {
                common.json = true;
            } else if (arguments.get(i).equals("--data") && common.data == null && i + 1 < arguments.size()) {
                String path = arguments.get(++i);
                if (path.startsWith("-") || path.startsWith("~")) {
                    return Optional.empty();
                }
                try {
                    common.data = UserPaths.parse(path);
                } catch (InvalidInputException _) {
                    return Optional.empty();
                }
            } else {
                return Optional.empty();
            }
        }
        return Optional.of(common);
    }

    DataDirectory data() {
        if (data != null) {
            return new DataDirectory(data);
        }
        DefaultDataDirectory standard = DefaultDataDirectory.current();
        standard.notice()
                .filter(_ -> !HAS_PRINTED_NOTICE.getAndSet(true))
                .ifPresent(text -> Output.stderr().printNotice(text));
        return standard.data();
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
