package dev.stationmaster.gateway.message;

import dev.stationmaster.engine.contract.filter.MessageFilter;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.contract.LetterComparison;
import dev.stationmaster.gateway.contract.MessagePlace;
import dev.stationmaster.gateway.contract.MessagesView;
import dev.stationmaster.gateway.contract.MessagesView.Message;
import dev.stationmaster.gateway.watch.GroupFigures;
import dev.stationmaster.gateway.watch.StationFigures;
import dev.stationmaster.metadata.DeadLetter;
import dev.stationmaster.metadata.DeadLetterStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The last messages of a station that no group has failed, to compare a dead letter with.
public final class GoodMessages {
    private static final int WANTED = 5;
    private static final int PAGE = 100;

    /// The search for an acknowledged message ends after so many pages.
    private static final int PAGES_MAX = 20;

    private static final int GROUPS_SEARCHED_MAX = 10;
    private static final int DEAD_MAX = 10_000;
    private static final int ATTEMPTS_MAX = 3;

    private static final List<String> PROCESSED = List.of("acknowledged", "not-recorded");
    private static final Set<String> FAILURES = Set.of(
            "dead",
            "dead-lettered",
            "resent",
            "republished",
            "dropped",
            "dead-letter-expired",
            "forwarded",
            "discarded");

    /// A message that its groups have not processed is no example: it may have the same defect.
    private static final List<Predicate<Message>> PREFERENCES = List.of(
            any("acknowledged").and(message -> dispositions(message).allMatch("acknowledged"::equals)),
            any("acknowledged"),
            GoodMessages::isSettledWithoutRecord);

    private final MessagesQuery messages;
    private final DeadLetterStore letters;

    public GoodMessages(MessagesQuery messages, DeadLetterStore letters) {
        this.messages = messages;
        this.letters = letters;
    }

    /// Whole, newest first. While a group that failed exists, only messages that it has processed qualify: the
    /// other groups may tolerate the defect. Those that all groups have acknowledged are preferred. For a schema
    /// violation, any stored message will do, because it has passed the schema.
    public List<LetterComparison.Good> of(DeadLetter failed) throws InterruptedException {
        String station = failed.station();
        Set<MessagePlace> dead = letters.list(DeadLetterStore.Filter.ofStation(station, DEAD_MAX, 0)).stream()
                .map(letter -> new MessagePlace(letter.partition(), letter.sequence()))
                .collect(Collectors.toSet());
        boolean isSchemaViolation = failed.kind() == DeadLetter.Kind.SCHEMA;
        Optional<StationFigures> figures = isSchemaViolation ? Optional.empty() : messages.figuresWithGroups(station);
        Set<String> failedGroups = figures.stream()
                .flatMap(known -> known.groups().stream())
                .map(GroupFigures::name)
                .filter(failed.groups()::contains)
                .collect(Collectors.toSet());
        List<Message> candidates = new ArrayList<>();
        String from = "newest";
        String where = "";
        for (int page = 0;
                page < PAGES_MAX && from != null && candidates.stream().noneMatch(any("acknowledged"));
                page++) {
            MessagesView view = reportedPage(station, from, where, figures);
            view.messages().stream()
                    .filter(message -> !dead.contains(new MessagePlace(message.partition(), message.sequence())))
                    .filter(message -> dispositions(message).noneMatch(FAILURES::contains))
                    .filter(message -> failedGroups.isEmpty() || isProcessedByAny(failedGroups, message))
                    .forEach(candidates::add);
            from = view.next();
            where = where.isEmpty() ? processedByAnyGroup(view, failedGroups) : where;
        }
        boolean isAnyStoredGood = isSchemaViolation
                || figures.filter(known -> known.groups().isEmpty()).isPresent();
        return whole(
                station,
                PREFERENCES.stream()
                        .map(preferred -> candidates.stream().filter(preferred).toList())
                        .filter(found -> !found.isEmpty())
                        .findFirst()
                        .orElse(isAnyStoredGood ? candidates : List.of()));
    }

    /// A page with the dispositions that the leaders record: the groups' positions alone prove nothing.
    private MessagesView reportedPage(String station, String from, String where, Optional<StationFigures> figures)
            throws InterruptedException {
        for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
            MessagesView view = messages.page(station, 0, from, PAGE, where, Duration.ZERO);
            if (figures.isEmpty()
                    || view.messages().stream()
                            .noneMatch(message -> RecordedDispositions.isMissing(figures.get(), message))) {
                return view;
            }
        }
        throw new Refusal(
                Refusal.Kind.UNAVAILABLE,
                "SM-BROKERS-UNAVAILABLE",
                "Timed out reading what became of the messages of station " + station + "; try again");
    }

    private static boolean isProcessedByAny(Set<String> groups, Message message) {
        return message.delivery().stream()
                .anyMatch(delivery ->
                        groups.contains(delivery.group()) && PROCESSED.contains(delivery.dispositionOrState()));
    }

    /// A search passes a long backlog much faster than pages do. Empty if no group records dispositions.
    ///
    /// @param groups empty for all
    private static String processedByAnyGroup(MessagesView page, Set<String> groups) {
        return page.messages().stream()
                .flatMap(message -> message.delivery().stream())
                .filter(delivery -> delivery.disposition() != null)
                .map(MessagesView.Delivery::group)
                .filter(group -> groups.isEmpty() || groups.contains(group))
                .distinct()
                .limit(GROUPS_SEARCHED_MAX)
                .map(group -> MessageFilter.ofDispositions(group, PROCESSED))
                .collect(Collectors.joining(" or "));
    }

    /// Where the leader reports dispositions, a group without one was not asked about or has just been deleted, and
    /// its position proves nothing.
    private static boolean isSettledWithoutRecord(Message message) {
        boolean isReported = message.delivery().stream().anyMatch(delivery -> delivery.disposition() != null);
        return message.delivery().stream()
                .filter(delivery -> !isReported || delivery.disposition() != null)
                .anyMatch(delivery -> delivery.dispositionOrState().equals("not-recorded"));
    }

    private static Predicate<Message> any(String disposition) {
        return message -> dispositions(message).anyMatch(disposition::equals);
    }

    private static Stream<String> dispositions(Message message) {
        return message.delivery().stream().map(MessagesView.Delivery::dispositionOrState);
    }

    private List<LetterComparison.Good> whole(String station, List<Message> found) throws InterruptedException {
        List<LetterComparison.Good> good = new ArrayList<>();
        for (Message message : found.subList(0, Math.min(WANTED, found.size()))) {
            String payload = message.truncated()
                    ? messages.whole(station, message.partition(), message.sequence())
                            .payload()
                    : message.payload();
            good.add(new LetterComparison.Good(
                    message.partition(), message.sequence(), message.storedMillis(), payload));
        }
        return good;
    }
}
