package dev.stationmaster.desktop.feature.order;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.JourneyChart.Line;
import dev.stationmaster.desktop.control.JourneyChart.Stop;
import dev.stationmaster.desktop.i18n.DispositionText;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.i18n.GroupLabel;
import dev.stationmaster.desktop.ordering.JourneyStory;
import dev.stationmaster.desktop.theme.Palette;
import dev.stationmaster.gateway.contract.JourneyView;
import dev.stationmaster.gateway.contract.JourneyView.Step;
import dev.stationmaster.gateway.contract.JourneyView.What;
import java.util.ArrayList;
import java.util.List;

/// A [JourneyStory] as the lines of a chart.
final class JourneyLines {
    private JourneyLines() {}

    static List<Line> of(JourneyStory story) {
        List<Line> lines = new ArrayList<>();
        for (JourneyView.Line line : story.view().groups()) {
            lines.add(new Line(
                    story.label(line),
                    t("map.members", line.members()),
                    Palette.groupToken(lines.size()),
                    stops(story, line)));
        }
        for (JourneyView.Line line : story.neverDelivered().toList()) {
            lines.add(new Line(story.label(line), "", Palette.groupToken(lines.size()), stops(story, line)));
        }
        return lines;
    }

    private static List<Stop> stops(JourneyStory story, JourneyView.Line line) {
        List<Step> steps = line.steps();
        String disposition = story.disposition(line);
        Stop end = new Stop(DispositionText.of(disposition), "", JourneyStory.tone(disposition), true);
        if (steps.isEmpty()) {
            return List.of(end);
        }
        List<Stop> stops = new ArrayList<>();
        boolean isHeld = true;
        for (int i = 0; i < steps.size(); i++) {
            Step step = steps.get(i);
            String after = t("journey.after", Figures.span(step.atMillis() - story.startMillis()));
            if (JourneyStory.isAckWaitOver(steps, i)) {
                stops.add(new Stop(t("journey.what.no-ack"), after, "warn", false));
                isHeld = false;
            }
            boolean isDelivery = step.what() == What.DELIVERED;
            boolean leadsToDeadLetter =
                    step.what() == What.EXHAUSTED && steps.getLast().what() == What.DEAD_LETTER;
            if (!leadsToDeadLetter) {
                stops.add(new Stop(
                        isDelivery && !step.member().isEmpty()
                                ? t("journey.what.delivered.to", GroupLabel.ofProducer(step.member()))
                                : JourneyStory.name(step.what()),
                        isDelivery && step.deliveries() > 1
                                ? t("journey.after.again", after, step.deliveries())
                                : after,
                        JourneyStory.tone(step.what()),
                        !isHeld));
            }
            isHeld = isDelivery;
        }
        boolean isEndShown =
                disposition.equals("acknowledged") && steps.getLast().what() == What.ACKED;
        if (line.state().equals("settled") && !disposition.equals("not-recorded") && !isEndShown) {
            stops.add(end);
        }
        return stops;
    }
}
