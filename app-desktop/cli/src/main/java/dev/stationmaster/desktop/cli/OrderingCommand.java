package dev.stationmaster.desktop.cli;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.i18n.GroupLabel;
import dev.stationmaster.desktop.link.ApiClient;
import dev.stationmaster.desktop.ordering.FindingText;
import dev.stationmaster.desktop.ordering.Verdict;
import dev.stationmaster.gateway.api.GroupEndpoints;
import dev.stationmaster.gateway.api.StationEndpoints;
import dev.stationmaster.gateway.contract.OrderFinding;
import dev.stationmaster.gateway.contract.OrderView;
import dev.stationmaster.gateway.contract.StationView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ObjectNode;

/// The console's Ordering tab as text.
@Command(name = "ordering", mixinStandardHelpOptions = true, description = "Check the order of recorded deliveries.")
final class OrderingCommand extends CommandGroup {
    record GroupVerdict(String group, Verdict verdict) {}

    @Command(name = "ls", mixinStandardHelpOptions = true, description = "List each group's guarantee.")
    int list(
            @Mixin Remote remote,
            @Parameters(paramLabel = "STATION", converter = QueueArgument.class, description = "Station name.")
                    String station) {
        try (ApiClient api = remote.connect()) {
            QueueArgument.loadLabels(api, remote);
            List<GroupVerdict> verdicts = new ArrayList<>();
            Table table = new Table("GROUP", "GUARANTEE", "FINDINGS", "EVIDENCE");
            StationView view = api.send(StationEndpoints.GET.call(station).query(StationEndpoints.HISTORY, 1));
            for (StationView.Group group : view.groups()) {
                OrderView order = api.send(GroupEndpoints.GET_ORDER.call(station, group.name()));
                Verdict verdict = Verdict.of(order, System.currentTimeMillis());
                verdicts.add(new GroupVerdict(group.name(), verdict));
                table.add(
                        GroupLabel.of(station, group.name()),
                        verdict.badge(),
                        order.sinceMillis() == null ? Figures.UNKNOWN : Figures.count(verdict.findings()),
                        verdict.evidence());
            }
            remote.report(Map.of("groups", verdicts), table.lines(t("order.no.group") + "."));
        }
        return 0;
    }

    @Command(name = "info", mixinStandardHelpOptions = true, description = "Show a group's findings.")
    int info(@Mixin Remote remote, @Mixin GroupCommand.Which which) {
        which.locate(remote);
        try (ApiClient api = remote.connect()) {
            QueueArgument.loadLabels(api, remote);
            OrderView view = api.send(which.call(GroupEndpoints.GET_ORDER));
            Verdict verdict = Verdict.of(view, System.currentTimeMillis());
            ObjectNode json = CommandLineMain.JSON.valueToTree(view);
            remote.report(json.putPOJO("verdict", verdict), lines(view, verdict));
        }
        return 0;
    }

    private static List<String> lines(OrderView view, Verdict verdict) {
        List<String> lines = new ArrayList<>(List.of(
                verdict.badge() + " (" + verdict.evidence() + ")"
                        + (verdict.findings() == 0 ? "" : ", " + t("order.found", verdict.findings())),
                verdict.claim()));
        if (view.keys() != null && view.keys().inSeveralPartitions() > 0) {
            lines.add(t("order.across.keys.text", view.keys().inSeveralPartitions()));
        } else if (view.lanes().size() > 1) {
            lines.add(t("order.across.partitions.text"));
        }
        Table table = new Table("TIME", "PARTITION", "FINDING", "MESSAGES", "KEY", "MEMBER", "CAUSE");
        for (OrderFinding finding : FindingText.newestFirst(view.findings())) {
            table.add(
                    Figures.dayMillis(finding.atMillis()),
                    String.valueOf(finding.partition()),
                    FindingText.kind(finding.kind()),
                    FindingText.messages(finding),
                    Objects.requireNonNullElse(finding.key(), ""),
                    FindingText.members(finding),
                    FindingText.cause(finding));
        }
        if (!view.findings().isEmpty()) {
            lines.addAll(table.lines());
        }
        return lines;
    }
}
