package dev.stationmaster.desktop.ordering;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.i18n.DispositionText;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.i18n.FollowText;
import dev.stationmaster.desktop.i18n.GroupLabel;
import dev.stationmaster.desktop.i18n.ResendText;
import dev.stationmaster.gateway.contract.JourneyView;
import dev.stationmaster.gateway.contract.JourneyView.Step;
import dev.stationmaster.gateway.contract.JourneyView.What;
import dev.stationmaster.gateway.contract.MessagesView;
import dev.stationmaster.gateway.contract.ResendAttemptsView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// The journey of a message as a list of events and a summary. Immutable.
public final class JourneyStory {
    /// One event.
    ///
    /// @param group `""` for the message itself
    /// @param tone the color token of the event
    public record Row(long atMillis, String group, String what, String how, int node, String tone) {}

    /// The group in which the message had the most trouble.
    ///
    /// @param tone `bad`, `warn` or `plain`
    public record Summary(String group, String tone, String badge, String text) {}

    private static final int REASON_CHARS_MAX = 200;
    private static final int OUTCOMES_MAX = 3;
    private static final List<String> TONES_WORST_FIRST = List.of("bad", "warn", "plain");

    /// The dispositions that a message can reach without a delivery.
    private static final List<String> WITHOUT_DELIVERY =
            List.of("skipped", "removed", "expired", "before-start", "saved", "forwarded");

    private static final List<String> REMOVAL_CAUSES = List.of("age", "size", "ttl", "purge", "delete", "consumed");

    private final String station;
    private final JourneyView view;
    private final String publisher;

    /// @param publisher shown if the message names no producer; `""` if unknown
    public JourneyStory(String station, JourneyView view, String publisher) {
        this.station = station;
        this.view = view;
        this.publisher = publisher;
    }

    public JourneyView view() {
        return view;
    }

    public String label(JourneyView.Line line) {
        return FollowText.group(station, line.group());
    }

    public boolean isStoredTimeKnown() {
        return view.message().storedMillis() > 0;
    }

    /// The time that the chart counts from.
    public long startMillis() {
        return isStoredTimeKnown()
                ? view.message().storedMillis()
                : view.groups().stream()
                        .flatMap(line -> line.steps().stream())
                        .mapToLong(Step::atMillis)
                        .min()
                        .orElse(0);
    }

    /// The groups that have a disposition of a removed message, but no line.
    public Stream<JourneyView.Line> neverDelivered() {
        return view.message().delivery().stream()
                .filter(delivery -> view.deleted()
                        && view.groups().stream().noneMatch(line -> line.group().equals(delivery.group())))
                .map(delivery -> new JourneyView.Line(delivery.group(), 0, delivery.state(), List.of()));
    }

    public String disposition(JourneyView.Line line) {
        return view.message().delivery().stream()
                .filter(delivery -> delivery.group().equals(line.group())
                        && delivery.state().equals(line.state()))
                .findFirst()
                .orElseGet(() -> new MessagesView.Delivery(line.group(), line.state()))
                .dispositionOrState();
    }

    /// For a group that is finished with the message, but has not simply acknowledged it.
    private Optional<Summary> outcome(JourneyView.Line line) {
        String disposition = disposition(line);
        if (!line.state().equals("settled")
                || List.of("acknowledged", "not-recorded", "before-start", "removed")
                        .contains(disposition)) {
            return Optional.empty();
        }
        String tone = tone(disposition);
        return Optional.of(new Summary(
                line.group(),
                List.of("bad", "warn").contains(tone) ? tone : "plain",
                DispositionText.of(disposition),
                t("journey.summary.outcome", label(line), DispositionText.of(disposition))));
    }

    /// Leaders record no event for an expired ack wait: it shows as a delivery that the next attempt follows directly.
    public static boolean isAckWaitOver(List<Step> steps, int index) {
        if (index == 0) {
            return false;
        }
        Step before = steps.get(index - 1);
        Step step = steps.get(index);
        boolean isNextAttempt = step.what() == What.EXHAUSTED
                || (step.what() == What.DELIVERED && step.deliveries() == before.deliveries() + 1);
        return isNextAttempt
                && before.what() == What.DELIVERED
                && before.reason().isEmpty()
                && before.node() == step.node();
    }

    /// Oldest first.
    public List<Row> rows() {
        List<Row> rows = new ArrayList<>();
        if (isStoredTimeKnown()) {
            String how = t(
                    "journey.stored.how",
                    view.message().partition(),
                    Figures.count(view.message().sequence()),
                    Figures.bytes(view.message().size()),
                    producer());
            rows.add(new Row(view.message().storedMillis(), "", t("messages.stored"), how, 0, "accent"));
        }
        for (JourneyView.Line line : view.groups()) {
            List<Step> steps = line.steps();
            for (int i = 0; i < steps.size(); i++) {
                Step step = steps.get(i);
                if (isAckWaitOver(steps, i)) {
                    Step held = steps.get(i - 1);
                    String how = t("journey.no-ack.how", member(held), Figures.span(step.atMillis() - held.atMillis()));
                    rows.add(
                            new Row(step.atMillis(), line.group(), t("journey.what.no-ack"), how, step.node(), "warn"));
                }
                rows.add(new Row(
                        step.atMillis(), line.group(), name(step.what()), how(step), step.node(), tone(step.what())));
            }
        }
        for (ResendAttemptsView.Attempt attempt : view.resends()) {
            String tone = attempt.result().equals(ResendAttemptsView.FAILED) ? "bad" : "accent";
            String how = ResendText.attempt(attempt);
            attempt.groups()
                    .forEach(group ->
                            rows.add(new Row(attempt.atMillis(), group, t("journey.what.resent"), how, 0, tone)));
        }
        rows.sort(Comparator.comparingLong(Row::atMillis));
        return rows;
    }

    public String producer() {
        if (view.message().producer().isEmpty()) {
            return publisher.isEmpty() ? t("journey.producer.unknown") : publisher;
        }
        return GroupLabel.ofProducer(view.message().producer());
    }

    private static String how(Step step) {
        String delivery = step.member().isEmpty()
                ? t("journey.delivery", step.deliveries())
                : t("journey.delivery.of", step.deliveries(), GroupLabel.ofProducer(step.member()));
        return step.reason().isEmpty() ? delivery : delivery + ": " + step.reason();
    }

    /// Empty if the message is stored, and no group has a dead letter, another failure or a redelivery.
    public Optional<Summary> summary() {
        return view.groups().stream()
                .flatMap(line -> deadLetter(line).stream())
                .findFirst()
                .or(() -> Stream.concat(view.groups().stream(), neverDelivered())
                        .flatMap(line -> outcome(line).stream())
                        .sorted(Comparator.comparingInt(one -> TONES_WORST_FIRST.indexOf(one.tone())))
                        .limit(OUTCOMES_MAX)
                        .reduce((first, next) -> new Summary(
                                first.group(), first.tone(), first.badge(), first.text() + " " + next.text())))
                .or(() -> view.groups().stream()
                        .flatMap(line -> redelivery(line).stream())
                        .findFirst())
                .or(() -> removal().map(text -> new Summary("", "plain", t("journey.badge.removed"), text)));
    }

    private Optional<String> removal() {
        return Optional.ofNullable(view.removedBy())
                .filter(REMOVAL_CAUSES::contains)
                .map(cause -> t("journey.removed." + cause));
    }

    private Optional<Summary> deadLetter(JourneyView.Line line) {
        return last(line, What.DEAD_LETTER).map(step -> {
            String reason = step.reason().length() <= REASON_CHARS_MAX
                    ? step.reason()
                    : step.reason().substring(0, REASON_CHARS_MAX) + "…";
            String text = t(
                    "journey.summary.dead",
                    label(line),
                    step.deliveries(),
                    member(step),
                    reason.isEmpty() ? Figures.UNKNOWN : reason);
            return new Summary(line.group(), "bad", t("journey.badge.dead"), text + lastResend(line));
        });
    }

    private String lastResend(JourneyView.Line line) {
        return view.resends().reversed().stream()
                .filter(attempt -> attempt.groups().contains(line.group()))
                .findFirst()
                .map(attempt -> t("journey.summary.resent", ResendText.attempt(attempt)))
                .orElse("");
    }

    private Optional<Summary> redelivery(JourneyView.Line line) {
        return last(line, What.DELIVERED).filter(step -> step.deliveries() > 1).map(step -> {
            String text = t(
                    "journey.summary.again",
                    label(line),
                    step.deliveries(),
                    member(step),
                    Figures.span(step.atMillis() - startMillis()),
                    line.overtakenBy());
            return new Summary(
                    line.group(), "warn", t(line.overtakenBy() > 0 ? "lanes.late" : "journey.badge.again"), text);
        });
    }

    private static Optional<Step> last(JourneyView.Line line, What what) {
        return line.steps().reversed().stream()
                .filter(step -> step.what() == what)
                .findFirst();
    }

    /// What the record covers.
    public String coverage() {
        Long since = view.recordedSinceMillis();
        String record;
        if (view.deleted() && view.groups().isEmpty()) {
            record = t("journey.record.none");
        } else if (view.groups().stream().allMatch(JourneyStory::isComplete)) {
            record = view.groups().stream().allMatch(line -> line.steps().isEmpty())
                    ? t("journey.record.undelivered")
                    : t("journey.record.whole");
        } else if (view.groups().stream().allMatch(line -> isComplete(line) || mayBeUndelivered(line))) {
            List<String> groups = view.groups().stream()
                    .filter(this::mayBeUndelivered)
                    .map(line -> label(line))
                    .toList();
            record = t("journey.record.none.to", groups.size(), groups.getFirst());
        } else if (since == null) {
            record = t("journey.record.off");
        } else {
            record = since > view.message().storedMillis()
                    ? t("journey.record.since", Figures.time(since))
                    : t("journey.record.gaps");
        }
        boolean isRemovalSummarized =
                summary().filter(shown -> shown.group().isEmpty()).isPresent();
        return view.deleted() && !isRemovalSummarized ? removal().orElse(t("journey.deleted")) + " " + record : record;
    }

    private boolean mayBeUndelivered(JourneyView.Line line) {
        return line.steps().isEmpty() && WITHOUT_DELIVERY.contains(disposition(line));
    }

    private static boolean isComplete(JourneyView.Line line) {
        long recorded = line.steps().stream()
                .filter(step -> step.what() == What.DELIVERED)
                .count();
        return last(line, What.DELIVERED)
                .map(step -> recorded >= step.deliveries())
                .orElse(line.state().equals("waiting"));
    }

    private static String member(Step step) {
        return step.member().isEmpty() ? t("journey.member.unknown") : GroupLabel.ofProducer(step.member());
    }

    public static String name(What what) {
        return t("journey.what." + what.name().toLowerCase(Locale.ROOT).replace('_', '-'));
    }

    public static String tone(What what) {
        return switch (what) {
            case DELIVERED -> "accent";
            case ACKED -> "ok";
            case GIVEN_BACK -> "warn";
            case GIVEN_UP, EXHAUSTED, DEAD_LETTER -> "bad";
        };
    }

    /// The color token of a disposition.
    public static String tone(String disposition) {
        return switch (disposition) {
            case "acknowledged", "resent" -> "ok";
            case "inflight", "saved", "republished" -> "accent";
            case "dead", "dead-lettered", "dropped", "dead-letter-expired", "forwarded", "discarded" -> "bad";
            case "skipped", "removed", "expired" -> "warn";
            default -> "faint";
        };
    }
}
