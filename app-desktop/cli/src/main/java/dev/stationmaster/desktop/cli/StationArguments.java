package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.cluster.ClusterException;
import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.desktop.link.LinkException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import picocli.CommandLine.Parameters;

/// The stations that a command acts on, one after another.
final class StationArguments {
    @Parameters(index = "0", paramLabel = "NAME", converter = QueueArgument.class, description = "Station name.")
    private String first = "";

    @Parameters(
            index = "1..*",
            arity = "0..*",
            paramLabel = "MORE",
            converter = QueueArgument.class,
            description = "More stations. If one fails, the command continues and exits with code 1.")
    private List<String> more = new ArrayList<>();

    /// `station orders` or `3 stations`.
    String describe() {
        List<String> all = all();
        return all.size() == 1 ? "station " + StationName.queueLabel(first) : all.size() + " stations";
    }

    boolean isOne() {
        return all().size() == 1;
    }

    /// Reports each failure and continues, unless the cluster does not respond.
    ///
    /// @return the exit code
    int forEach(Remote remote, Consumer<String> action) {
        if (isOne()) {
            action.accept(first);
            return 0;
        }
        List<String> all = all();
        int exitCode = 0;
        for (int i = 0; i < all.size(); i++) {
            String name = all.get(i);
            try {
                action.accept(name);
            } catch (LinkException failure) {
                String message =
                        StationName.queueLabel(name) + ": " + failure.problem().message();
                if (failure.problem().unreachable()) {
                    throw ClusterException.failed(
                            failure.problem().code(), message + notStarted(all.subList(i + 1, all.size())));
                }
                exitCode = report(remote, failure.problem().code(), message);
            } catch (ClusterException failure) {
                exitCode = report(remote, failure.code(), StationName.queueLabel(name) + ": " + failure.getMessage());
            }
        }
        return exitCode;
    }

    private List<String> all() {
        return Stream.concat(Stream.of(first), more.stream()).distinct().toList();
    }

    private static String notStarted(List<String> names) {
        return names.isEmpty() ? "" : ". Not started: " + String.join(", ", names);
    }

    private static int report(Remote remote, String code, String message) {
        if (remote.json()) {
            Output.stdout().printJson(new CommandLineMain.ErrorLine("error", code, message));
        } else {
            Output.stderr().printNotice(message);
        }
        return 1;
    }
}
