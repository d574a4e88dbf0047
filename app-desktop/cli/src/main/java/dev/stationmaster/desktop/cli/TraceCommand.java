package dev.stationmaster.desktop.cli;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.i18n.DispositionText;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.i18n.FollowText;
import dev.stationmaster.desktop.link.ApiClient;
import dev.stationmaster.desktop.ordering.JourneyStory;
import dev.stationmaster.gateway.api.GroupEndpoints;
import dev.stationmaster.gateway.contract.JourneyView;
import dev.stationmaster.gateway.contract.MessagePlace;
import dev.stationmaster.gateway.contract.MessagesView;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ObjectNode;

/// Prints the trace of one message.
@Command(name = "trace", mixinStandardHelpOptions = true, description = "Show the deliveries of one message.")
final class TraceCommand implements Callable<Integer> {
    @Mixin
    private final Remote remote = new Remote();

    @Parameters(index = "0", paramLabel = "STATION", converter = QueueArgument.class, description = "Station name.")
    private String station = "";

    @Parameters(
            index = "1",
            paramLabel = "PARTITION/SEQUENCE",
            converter = MessageWord.class,
            description = "Such as 2/12388.")
    private MessagePlace message = new MessagePlace(0, 0);

    @Override
    public Integer call() {
        try (ApiClient api = remote.connect()) {
            QueueArgument.loadLabels(api, remote);
            JourneyView view =
                    api.send(GroupEndpoints.GET_JOURNEY.call(station, message.partition(), message.sequence()));
            JourneyStory story = new JourneyStory(station, view, "");
            ObjectNode json = CommandLineMain.JSON.valueToTree(view);
            json.put("summary", story.summary().map(JourneyStory.Summary::text).orElse(""));
            json.put("coverage", story.coverage());
            remote.report(json, lines(view, story));
        }
        return 0;
    }

    private List<String> lines(JourneyView view, JourneyStory story) {
        List<String> lines = new ArrayList<>();
        story.summary().ifPresent(summary -> lines.add(summary.text()));
        Table events = new Table("TIME", "GROUP", "EVENT", "DETAILS");
        for (JourneyStory.Row row : story.rows()) {
            String group = row.group().isEmpty() ? "" : FollowText.group(station, row.group());
            events.add(Figures.dayMillis(row.atMillis()), group, row.what(), row.how());
        }
        if (!story.rows().isEmpty()) {
            lines.addAll(events.lines());
        }
        for (MessagesView.Delivery delivery : view.message().delivery()) {
            String group = FollowText.group(station, delivery.group());
            lines.add(t("journey.summary.outcome", group, DispositionText.of(delivery.dispositionOrState())));
        }
        lines.add(story.coverage());
        return lines;
    }
}
