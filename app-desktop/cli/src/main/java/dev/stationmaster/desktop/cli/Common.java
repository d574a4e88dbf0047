package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.cluster.ClusterException;
import dev.stationmaster.desktop.cluster.DataDirectory;
import dev.stationmaster.desktop.cluster.DefaultDataDirectory;
import dev.stationmaster.desktop.preferences.Preferences;
import dev.stationmaster.desktop.remote.ClusterNames;
import dev.stationmaster.desktop.remote.KnownCluster;
import dev.stationmaster.desktop.remote.KnownClusters;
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

    @Option(
            names = "--cluster",
            paramLabel = "NAME",
            description = "A cluster that is saved in the console: its host, user@host:port or directory name.")
    private @Nullable String clusterName;

    private @Nullable KnownCluster saved;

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

    /// The cluster of `--cluster`.
    Optional<KnownCluster> saved() {
        String name = clusterName;
        if (name != null && saved == null) {
            if (data != null) {
                throw ClusterException.wrongUsage("--cluster and --data cannot be combined");
            }
            KnownClusters known = new KnownClusters(
                    Preferences.read(Preferences.usualFile()),
                    DefaultDataDirectory.current().data().root());
            saved = TypedValues.parse("--cluster", () -> ClusterNames.find(known, name));
        }
        return Optional.ofNullable(saved);
    }

    DataDirectory data() {
        if (saved().orElse(null) instanceof KnownCluster.Local local) {
            return new DataDirectory(local.data());
        }
        if (clusterName != null) {
            throw ClusterException.wrongUsage(
                    "Cluster " + clusterName + " is a remote one, and this command acts on this machine only");
        }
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

    Confirmation confirmation() {
        return Confirmation.of(json);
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
        if (clusterName != null) {
            all.addAll(List.of("--cluster", clusterName));
        }
        return ShellCommand.of(all);
    }
}
