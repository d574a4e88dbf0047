package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.desktop.link.ApiClient;
import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.engine.contract.StreamMove;
import dev.stationmaster.gateway.api.ScaleEndpoints;
import dev.stationmaster.gateway.contract.MovesView;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// Lists the moves in progress.
@Command(
        name = "moves",
        mixinStandardHelpOptions = true,
        description = "List the partitions and streams that are moving between Raft groups, and moves that failed.")
final class MovesCommand implements Callable<Integer> {
    private static final String ROW = "%-32s %-6s %-6s %-10s %s";

    @Mixin
    private final Remote remote = new Remote();

    @Override
    public Integer call() {
        try (ApiClient api = remote.connect()) {
            QueueArgument.loadLabels(api, remote);
            MovesView view = api.send(ScaleEndpoints.LIST_MOVES.call().queryIfSet(ScaleEndpoints.FAILED, "true"));
            remote.report(view, view.moves().isEmpty() ? List.of("No moves are in progress.") : table(view.moves()));
        }
        return 0;
    }

    /// A header and a line for each move; nothing if there are none.
    static List<String> table(List<StreamMove> moves) {
        List<String> lines = new ArrayList<>();
        if (!moves.isEmpty()) {
            lines.add(ROW.formatted("PARTITION", "FROM", "TO", "STATE", "COPIED"));
        }
        for (StreamMove move : moves) {
            String name = move.station().isEmpty()
                    ? StationsReply.STREAM + move.stream()
                    : StationName.queueLabel(move.station()) + "/" + move.partition();
            String copied = size(move.bytesCopied())
                    + (move.bytesTotal() < 0 ? "" : " of " + size(move.bytesTotal()))
                    + (move.problem().isEmpty() ? "" : "  " + move.problem());
            lines.add(ROW.formatted(name, move.from(), move.to(), move.state(), copied));
        }
        return lines;
    }

    static String started(List<StreamMove> moves, Remote remote) {
        return "Moving " + TypedValues.formatCount(moves.size(), "partition") + ". To see the progress, run: "
                + remote.shellCommand("moves");
    }

    static String size(long bytes) {
        return bytes < 1 << 20
                ? Math.ceilDiv(bytes, 1 << 10) + " KiB"
                : String.format(Locale.ROOT, "%,.1f MiB", bytes / (double) (1 << 20));
    }
}
