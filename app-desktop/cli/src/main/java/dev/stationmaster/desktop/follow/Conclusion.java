package dev.stationmaster.desktop.follow;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.follow.Outcome.Kind;
import dev.stationmaster.desktop.i18n.FollowText;
import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.gateway.contract.FollowView;
import dev.stationmaster.gateway.contract.FollowView.Gap;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The one sentence that says what became of an ID.
///
/// @param tone a color token of the console
public record Conclusion(String text, String tone) {
    /// @param steps the stations of the path, in order
    /// @param gaps those on the path
    static Conclusion of(FollowView result, List<Hop> steps, List<Gap> gaps) {
        String certainty = certainty(result, gaps);
        if (steps.isEmpty()) {
            return new Conclusion(t("followid.none." + certainty), "faint");
        }
        Optional<Hop> worst =
                hops(steps).filter(hop -> kindOf(hop).isConclusive()).min(Comparator.comparing(Conclusion::kindOf));
        if (worst.isEmpty()) {
            return ofEnd(steps, gaps, certainty);
        }
        String clause = clauseOf(worst.get(), result);
        return new Conclusion(
                result.next() == null ? clause + "." : t("followid.later.unfinished", clause),
                kindOf(worst.get()).tone());
    }

    private static String certainty(FollowView result, List<Gap> gaps) {
        if (result.next() != null) {
            return "unfinished";
        }
        if (!gaps.isEmpty()) {
            return "gaps";
        }
        return result.scope() != null && result.scope().restricted() ? "restricted" : "certain";
    }

    /// A duplicate or failed delivery comes with what it has led to, or may have.
    private static String clauseOf(Hop hop, FollowView result) {
        String clause = hop.outcome().orElseThrow().clause();
        for (Hop next : hop.next()) {
            long count = countIn(next.station(), result);
            if ((hop.has(Kind.DUPLICATED) || hop.has(Kind.FAILED))
                    && next.link() != Hop.Link.NONE
                    && count > Math.max(1, countIn(hop.station(), result))) {
                return t("followid.end.copies", clause, next.label(), count);
            }
        }
        List<String> unsearched = hop.has(Kind.FAILED) ? unreached(Stream.of(hop)) : List.of();
        return unsearched.isEmpty() ? clause : t("followid.end.unsearched", clause, FollowText.names(unsearched));
    }

    private static List<String> unreached(Stream<Hop> consumers) {
        return consumers
                .flatMap(hop -> hop.next().stream())
                .filter(next -> next.link() == Hop.Link.NOT_TAKEN)
                .map(Hop::label)
                .distinct()
                .toList();
    }

    private static long countIn(String station, FollowView result) {
        return result.hits().stream()
                .filter(hit -> hit.station().equals(station))
                .count();
    }

    /// For a path on which nothing has failed, and nothing waits.
    private static Conclusion ofEnd(List<Hop> steps, List<Gap> gaps, String certainty) {
        Hop last = steps.getLast();
        List<Hop> consumers = consumersOf(last)
                .filter(hop -> !hop.has(Kind.NOT_OFFERED))
                .sorted(Comparator.comparing(Conclusion::kindOf))
                .toList();
        if (consumers.isEmpty()) {
            return new Conclusion(
                    t("followid.later." + certainty, t("followid.end.unconsumed", last.label())), "faint");
        }
        if (!consumers.getFirst().has(Kind.ACKNOWLEDGED)) {
            String clause = consumers.getFirst().outcome().orElseThrow().clause();
            boolean isSaid = consumers.getFirst().has(Kind.ABSORBED) && certainty.equals("certain");
            return new Conclusion(isSaid ? clause + "." : t("followid.later." + certainty, clause), "faint");
        }
        String names = FollowText.names(consumers.stream().map(Hop::label).toList());
        if (hops(steps).noneMatch(hop -> hop.has(Kind.UNKNOWN))) {
            if (certainty.equals("certain")) {
                return new Conclusion(t("followid.completed", names, last.label()), "ok");
            }
            if (certainty.equals("gaps")
                    && gaps.stream().allMatch(gap -> gap.cause().equals(Gap.CONSUMED))) {
                List<String> queues =
                        gaps.stream().map(gap -> StationName.of(gap.station())).toList();
                boolean mayContinue = unreached(consumers.stream()).stream().anyMatch(queues::contains);
                return new Conclusion(
                        t(
                                mayContinue ? "followid.end.unrecorded" : "followid.completed.consumed",
                                names,
                                last.label(),
                                FollowText.names(queues)),
                        mayContinue ? "faint" : "ok");
            }
        }
        return new Conclusion(
                t("followid.later." + certainty, t("followid.end.acknowledged", names, last.label())), "faint");
    }

    private static Stream<Hop> hops(List<Hop> steps) {
        return steps.stream().flatMap(step -> Stream.concat(Stream.of(step), consumersOf(step)));
    }

    private static Stream<Hop> consumersOf(Hop step) {
        return step.next().stream().filter(hop -> !hop.group().isEmpty());
    }

    private static Kind kindOf(Hop hop) {
        return hop.outcome().map(Outcome::kind).orElse(Kind.NOT_OFFERED);
    }
}
