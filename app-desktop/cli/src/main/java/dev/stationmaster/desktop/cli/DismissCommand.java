package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.cluster.ClusterException;
import dev.stationmaster.desktop.i18n.AttentionText;
import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.desktop.link.ApiClient;
import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.gateway.api.AttentionEndpoints;
import dev.stationmaster.gateway.contract.AttentionView;
import dev.stationmaster.gateway.contract.AttentionView.Dismissal;
import dev.stationmaster.gateway.contract.AttentionView.Expected;
import dev.stationmaster.gateway.contract.AttentionView.Item;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Hides an item of the list that `status` prints.
@Command(
        name = "dismiss",
        mixinStandardHelpOptions = true,
        description =
                "Hide a problem that 'status' lists from all users, until it occurs again or, with --expected, for good. Deletes nothing.")
final class DismissCommand implements Callable<Integer> {
    @Mixin
    private final Remote remote = new Remote();

    @Parameters(
            paramLabel = "KIND",
            description =
                    "Kind of the problem, such as dead-letters, as in 'status --json'. With --expected and --station, 'any' stands for every kind.")
    private String kind = "";

    @Option(
            names = "--station",
            paramLabel = "NAME",
            converter = QueueArgument.class,
            description = "Station of the problem.")
    private String station = "";

    @Option(names = "--exchange", paramLabel = "NAME", description = "Exchange that dropped the messages.")
    private @Nullable String exchange;

    @Option(names = "--vhost", paramLabel = "NAME", description = "Virtual host of that exchange (default: /).")
    private @Nullable String vhost;

    @Option(
            names = "--subject",
            paramLabel = "SUBJECT",
            description = "Subject of the problem, such as orders/billing for a group or node-3 for a node.")
    private @Nullable String subject;

    @Option(
            names = "--expected",
            description = "Mark this kind as expected for this subject: it is no longer listed or notified.")
    private boolean expected;

    @Option(names = "--undo", description = "Remove the mark of --expected.")
    private boolean undo;

    @Override
    public Integer call() {
        try (ApiClient api = remote.connect()) {
            AttentionView view = api.send(
                    AttentionEndpoints.LIST.call().query(AttentionEndpoints.LIMIT, AttentionEndpoints.LIMIT_MAX));
            if (undo) {
                Expected mark =
                        only(view.expected().stream().filter(this::matches).toList(), "marked as expected");
                api.execute(AttentionEndpoints.REMOVE_MARK.call().body(mark));
                remote.report(mark, "No longer expected: " + AttentionText.mark(mark));
            } else if (expected) {
                Expected mark = kind.equals(Expected.ANY_KIND)
                        ? new Expected(kind, StationsReply.nameOf(station), StationsReply.nameOf(station))
                        : only(listed(view).stream().map(Expected::of).toList(), "listed");
                api.execute(AttentionEndpoints.EXPECT.call().body(mark));
                remote.report(mark, "Marked as expected: " + AttentionText.mark(mark));
            } else {
                Item item = only(listed(view), "listed");
                api.execute(AttentionEndpoints.DISMISS.call().body(Dismissal.of(item)));
                remote.report(item, "Dismissed: " + AttentionText.title(item));
            }
        }
        return 0;
    }

    private List<Item> listed(AttentionView view) {
        return view.items().stream()
                .filter(new Dismissal(kind, station, vhost, exchange, subject)::matches)
                .toList();
    }

    private boolean matches(Expected mark) {
        return mark.kind().equals(kind)
                && (subject == null
                        ? mark.station().equals(StationsReply.nameOf(station))
                        : mark.subject().equals(subject));
    }

    /// @param state such as `listed`
    private <T> T only(List<T> found, String state) {
        if (found.size() == 1) {
            return found.getFirst();
        }
        String problem = found.isEmpty()
                ? "No problem of kind '" + kind + "' is " + state + " " + selection()
                : found.size() + " problems of kind '" + kind + "' are " + state + "; select one with --subject";
        throw ClusterException.wrongUsage(problem + ". To list them, run: " + remote.shellCommand("status", "--json"));
    }

    private String selection() {
        if (subject != null) {
            return "for subject " + subject;
        }
        return kind.equals(AttentionView.DROPPED_MESSAGES)
                ? (exchange == null ? "without --exchange" : "for exchange " + exchange)
                : (station.isEmpty() ? "without --station" : "for station " + StationName.queueLabel(station));
    }
}
