package dev.stationmaster.desktop.feature.drill;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.drill.DrillReport.Outcome;
import dev.stationmaster.desktop.traffic.CheckTally.Numbers;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Names the messages behind the counts of a report, by the numbers in their payloads.
final class DrillFindings {
    private static final int NUMBERS_MAX = 3;

    private DrillFindings() {}

    static String describe(Outcome outcome) {
        String text = Stream.of(
                        sentence("lost", outcome.lost()),
                        sentence("duplicated", outcome.duplicated()),
                        sentence("reordered", outcome.outOfOrder()),
                        sentence("redelivered", outcome.redelivered()))
                .filter(sentence -> !sentence.isEmpty())
                .collect(Collectors.joining("\n"));
        return text.isEmpty() ? t("drills.findings.none") : text;
    }

    private static String sentence(String kind, Numbers numbers) {
        if (numbers.count() == 0) {
            return "";
        }
        String first = numbers.examples().stream()
                .limit(NUMBERS_MAX)
                .map(String::valueOf)
                .collect(Collectors.joining(", "));
        String listed =
                numbers.count() > NUMBERS_MAX ? t("state.partial.more", first, numbers.count() - NUMBERS_MAX) : first;
        return t("drills.findings." + kind, t("drills.findings.messages", numbers.count(), listed));
    }
}
