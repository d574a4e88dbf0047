package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.i18n.FollowText;
import dev.stationmaster.desktop.i18n.GroupLabel;
import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.desktop.link.ApiClient;
import dev.stationmaster.gateway.contract.FollowView;
import dev.stationmaster.gateway.contract.MessagesView;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Follows one ID through all stations.
@Command(
        name = "follow",
        mixinStandardHelpOptions = true,
        description = {
            "Find an ID in all stations, and show where it stopped.",
            "Searches payloads, headers and dead letters, newest first, without consuming anything."
        })
final class FollowCommand implements Callable<Integer> {
    private static final int GAP_STATIONS_MAX = 20;

    @Mixin
    private final Remote remote = new Remote();

    @Parameters(
            index = "0",
            paramLabel = "TEXT",
            description = "An order number, correlation ID or trace ID. 4711 finds order-4711, but not 14711.")
    private String text = "";

    @Option(
            names = "--limit",
            paramLabel = "N",
            description = "Stop searching once more than N messages are found, or 0 for no limit (default: 200).")
    private int limit = 200;

    @Override
    public Integer call() throws Exception {
        TypedValues.requireAtLeast("--limit", limit, 0);
        FollowView result = FollowView.START;
        try (ApiClient api = remote.connect()) {
            QueueArgument.loadLabels(api, remote);
            while (result.next() != null && (limit == 0 || result.hits().size() <= limit)) {
                result = result.plus(api.follow(new FollowView.Query(text, result.next())));
                Output.stderr()
                        .printProgress(Figures.count(result.searched()) + " searched, "
                                + result.hits().size() + " found");
            }
        } finally {
            Output.stderr().printProgress("");
        }
        if (remote.json()) {
            Output.stdout().printJson(result);
        } else {
            print(result);
        }
        return 0;
    }

    private static void print(FollowView result) {
        Output out = Output.stdout();
        result.hits().reversed().forEach(hit -> print(hit, out));
        out.println(FollowText.conclusion(result));
        out.println(FollowText.progress(result) + (result.next() == null ? "" : " Use --limit 0 to search the rest."));
        FollowText.gaps(result, GAP_STATIONS_MAX).forEach(out::println);
    }

    private static void print(FollowView.Hit hit, Output out) {
        MessagesView.Message message = hit.message();
        out.println(Figures.dayMillis(message.storedMillis()) + "  " + StationName.of(hit.station())
                + (message.sequence() == 0 ? "" : "  " + message.partition() + ":" + message.sequence())
                + (message.producer().isEmpty() ? "" : "  from " + GroupLabel.ofProducer(message.producer()))
                + (hit.deadLetter() == null
                        ? ""
                        : "  dead letter " + hit.deadLetter().id()));
        message.delivery()
                .forEach(delivery -> out.println(
                        "  " + GroupLabel.of(delivery.group()) + ": " + FollowText.disposition(hit, delivery)));
        if (message.delivery().isEmpty()) {
            out.println("  " + FollowText.withoutGroups(hit));
        }
    }
}
