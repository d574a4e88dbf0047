package dev.stationmaster.desktop.feature.stations;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.feature.stations.StationBatchModel.Outcome;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.gateway.contract.MessageLoss;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.ToLongFunction;

/// What an action on several stations would delete, from the preview of each.
record BulkLoss(List<Outcome<MessageLoss>> previews) {
    /// Sorts the previews: unknown ones first, then by unacknowledged and by deleted messages.
    BulkLoss {
        Comparator<MessageLoss> worstFirst = Comparator.comparingLong(BulkLoss::unacknowledged)
                .thenComparingInt(MessageLoss::moreGroups)
                .thenComparingLong(MessageLoss::deleted)
                .reversed();
        previews = previews.stream()
                .sorted(Comparator.comparing(Outcome::value, Comparator.nullsFirst(worstFirst)))
                .toList();
    }

    /// Whether it is known that nothing is deleted.
    boolean isNothing() {
        return known().size() == previews.size() && known().stream().allMatch(MessageLoss::losesNothing);
    }

    /// The totals, in sentences.
    List<String> summary() {
        List<MessageLoss> known = known();
        int unknown = previews.size() - known.size();
        List<String> lines = new ArrayList<>();
        if (unknown > 0) {
            lines.add(t("bulk.loss.unknown", unknown));
        }
        if (known.isEmpty()) {
            return lines;
        }
        long deleted = sum(MessageLoss::deleted);
        String about = known.stream().allMatch(MessageLoss::isExact) ? "" : "≈ ";
        lines.add(t(unknown > 0 ? "bulk.loss.others" : "bulk.loss.deleted", deleted, about + Figures.count(deleted)));
        long groups = sum(loss -> loss.groups().size() + (long) loss.moreGroups());
        if (groups > 0) {
            String atLeast = sum(MessageLoss::moreGroups) > 0 ? "≥ " : "";
            lines.add(t("bulk.loss.groups", groups, atLeast + Figures.count(sum(BulkLoss::unacknowledged))));
        }
        long retained = sum(MessageLoss::retained);
        if (known.stream().anyMatch(MessageLoss::isRetainedUnknown)) {
            lines.add(t("loss.retained.unknown"));
        } else if (retained > 0) {
            lines.add(t("loss.retained", retained, Figures.count(retained)));
        }
        long schedules = sum(MessageLoss::schedules);
        if (schedules > 0) {
            lines.add(t("loss.schedules", schedules, Figures.count(schedules)));
        }
        long deadLetters = sum(loss -> Objects.requireNonNullElse(loss.deadLetters(), 0L));
        if (known.stream().anyMatch(loss -> loss.deadLetters() == null)) {
            lines.add(t("bulk.loss.dead-letters.unknown"));
        } else if (deadLetters > 0) {
            lines.add(t("loss.dead-letters", deadLetters, Figures.count(deadLetters)));
        }
        return lines;
    }

    private List<MessageLoss> known() {
        return previews.stream().map(Outcome::value).filter(Objects::nonNull).toList();
    }

    private long sum(ToLongFunction<MessageLoss> figure) {
        return known().stream().mapToLong(figure).sum();
    }

    private static long unacknowledged(MessageLoss loss) {
        return loss.groups().stream()
                .mapToLong(MessageLoss.Group::unacknowledged)
                .sum();
    }
}
