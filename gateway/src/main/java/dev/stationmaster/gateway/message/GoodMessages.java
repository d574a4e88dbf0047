package dev.stationmaster.gateway.message;

import dev.stationmaster.engine.contract.filter.MessageFilter;
import dev.stationmaster.gateway.contract.LetterComparison;
import dev.stationmaster.gateway.contract.MessagePlace;
import dev.stationmaster.gateway.contract.MessagesView;
import dev.stationmaster.gateway.contract.MessagesView.Message;
import dev.stationmaster.gateway.watch.GroupFigures;
import dev.stationmaster.metadata.DeadLetter;
import dev.stationmaster.metadata.DeadLetterStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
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
            any("not-recorded"));

    private final MessagesQuery messages;
    private final DeadLetterStore letters;

    public GoodMessages(MessagesQuery messages, DeadLetterStore letters) {
        this.messages = messages;
        this.letters = letters;
    }

    /// Whole, newest first. Those that all groups have acknowledged come first, then those that any group has. For a
    /// schema violation, any stored message will do, because it has passed the schema.
    public List<LetterComparison.Good> of(DeadLetter failed) throws InterruptedException {
        String station = failed.station();
        List<GroupFigures> groups = messages.groupsOf(station);
        Set<MessagePlace> dead = letters.list(DeadLetterStore.Filter.ofStation(station, DEAD_MAX, 0)).stream()
                .map(letter -> new MessagePlace(letter.partition(), letter.sequence()))
                .collect(Collectors.toSet());
        boolean isSchemaViolation = failed.kind() == DeadLetter.Kind.SCHEMA;
        List<Message> candidates = new ArrayList<>();
        String from = "newest";
        String where = "";
        for (int page = 0;
                page < PAGES_MAX && from != null && candidates.stream().noneMatch(any("acknowledged"));
                page++) {
            MessagesView view = messages.page(station, 0, from, PAGE, where, Duration.ZERO);
            view.messages().stream()
                    .filter(message -> !dead.contains(new MessagePlace(message.partition(), message.sequence())))
                    .filter(message -> dispositions(message).noneMatch(FAILURES::contains))
                    .filter(message -> isSchemaViolation || isReported(message, groups))
                    .forEach(candidates::add);
            from = view.next();
            where = where.isEmpty() ? processedByAnyGroup(view) : where;
        }
        return whole(
                station,
                PREFERENCES.stream()
                        .map(preferred -> candidates.stream().filter(preferred).toList())
                        .filter(found -> !found.isEmpty())
                        .findFirst()
                        .orElse(isSchemaViolation || groups.isEmpty() ? candidates : List.of()));
    }

    /// False if the leader did not report the dispositions that it records: the groups' positions prove nothing.
    private static boolean isReported(Message message, List<GroupFigures> groups) {
        return message.delivery().stream().anyMatch(delivery -> delivery.disposition() != null)
                || groups.stream().noneMatch(RecordedDispositions::isRecording);
    }

    /// A search passes a long backlog much faster than pages do. Empty if no group records dispositions.
    private static String processedByAnyGroup(MessagesView page) {
        return page.messages().stream()
                .flatMap(message -> message.delivery().stream())
                .filter(delivery -> delivery.disposition() != null)
                .map(MessagesView.Delivery::group)
                .distinct()
                .limit(GROUPS_SEARCHED_MAX)
                .map(group -> MessageFilter.ofDispositions(group, List.of("acknowledged", "not-recorded")))
                .collect(Collectors.joining(" or "));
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
