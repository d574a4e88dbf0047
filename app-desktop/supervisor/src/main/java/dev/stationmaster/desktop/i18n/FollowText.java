package dev.stationmaster.desktop.i18n;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.gateway.contract.FollowView;
import dev.stationmaster.gateway.contract.FollowView.Gap;
import dev.stationmaster.gateway.contract.FollowView.Hit;
import dev.stationmaster.gateway.contract.MessagesView.Delivery;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/// Describes the result of following an ID, for the console and the command line.
public final class FollowText {
    private static final int GROUPS_MAX = 3;
    private static final Set<String> CAUSES =
            Set.of(Gap.UNAVAILABLE, Gap.DAMAGED, Gap.CONSUMED, Gap.REMOVED, Gap.DEAD_LETTERS, Gap.COMPRESSED);

    private FollowText() {}

    /// One sentence: where the ID was last seen, what became of it there, and whether that is known to be the end.
    public static String conclusion(FollowView view) {
        String certainty = certainty(view);
        if (view.hits().isEmpty()) {
            return t("followid.none." + certainty);
        }
        Hit last = view.hits().getFirst();
        List<String> groups = last.message().delivery().stream()
                .map(delivery -> clause(last, delivery))
                .toList();
        return t(
                "followid.last",
                StationName.of(last.station()),
                groups.isEmpty() ? withoutGroups(last) : firstOf(groups, GROUPS_MAX),
                t("followid.later." + certainty));
    }

    private static String certainty(FollowView view) {
        if (view.next() != null) {
            return "unfinished";
        }
        if (view.mayMissLater()) {
            return "gaps";
        }
        return view.scope() != null && view.scope().restricted() ? "restricted" : "certain";
    }

    private static String clause(Hit hit, Delivery delivery) {
        String state = delivery.dispositionOrState();
        String group = GroupLabel.of(delivery.group());
        return switch (state) {
            case "acknowledged", "waiting", "inflight", "dead" ->
                withTime(t("followid.group." + state, group), hit, delivery);
            default -> t("followid.group", group, disposition(hit, delivery));
        };
    }

    /// Such as `acknowledged at 10:02:11`, with the reason of a dead letter.
    public static String disposition(Hit hit, Delivery delivery) {
        String text = withTime(DispositionText.of(delivery.dispositionOrState()), hit, delivery);
        return delivery.state().equals("dead") ? withReason(text, hit) : text;
    }

    /// In place of the dispositions of a hit that has none.
    public static String withoutGroups(Hit hit) {
        return hit.deadLetter() == null ? t("followid.no.groups") : withReason(t("followid.refused"), hit);
    }

    private static String withReason(String text, Hit hit) {
        FollowView.Letter letter = hit.deadLetter();
        return letter == null || letter.reason().isEmpty() ? text : text + " (" + letter.reason() + ")";
    }

    private static String withTime(String text, Hit hit, Delivery delivery) {
        Long millis = hit.dispositionMillis().get(delivery.group());
        return millis == null
                ? text
                : t(
                        delivery.state().equals("inflight") ? "followid.delivered.at" : "followid.at",
                        text,
                        Figures.time(millis));
    }

    /// How much has been searched.
    public static String progress(FollowView view) {
        FollowView.Scope scope = view.scope();
        if (scope == null) {
            return "";
        }
        Long total = scope.messages();
        String searched = view.next() != null && total != null && total >= view.searched()
                ? t("followid.part", Figures.count(view.searched()), Figures.count(total))
                : Figures.count(view.searched());
        return t(
                "followid.progress",
                view.hits().size(),
                searched,
                scope.stations(),
                Figures.time(scope.startedMillis()));
    }

    /// What could not be searched: a sentence for each cause, with the most recent gaps first.
    public static List<String> gaps(FollowView view, int stationsMax) {
        Map<String, List<String>> byCause = new LinkedHashMap<>();
        view.gaps().stream()
                .sorted(Comparator.comparingLong(
                                (Gap gap) -> Objects.requireNonNullElse(gap.beforeMillis(), Long.MAX_VALUE))
                        .reversed())
                .forEach(gap -> byCause.computeIfAbsent(
                                CAUSES.contains(gap.cause()) ? gap.cause() : "other", _ -> new ArrayList<>())
                        .add(place(gap, view)));
        return byCause.entrySet().stream()
                .map(cause -> t("followid.gap." + cause.getKey(), firstOf(cause.getValue(), stationsMax)))
                .toList();
    }

    private static String place(Gap gap, FollowView view) {
        String station = gap.station().isEmpty() ? t("followid.place.all") : StationName.of(gap.station());
        if (gap.partition() > 0) {
            return t("followid.place.partition", station, gap.partition());
        }
        // Removals are read after the search, but the result is stated as of its start.
        long asOfMillis = view.scope() == null ? Long.MAX_VALUE : view.scope().startedMillis();
        return gap.beforeMillis() == null
                ? station
                : t("followid.place.until", station, Figures.time(Math.min(gap.beforeMillis(), asOfMillis)));
    }

    private static String firstOf(List<String> items, int max) {
        return items.size() <= max
                ? String.join(", ", items)
                : t("followid.more", String.join(", ", items.subList(0, max)), items.size() - max);
    }
}
