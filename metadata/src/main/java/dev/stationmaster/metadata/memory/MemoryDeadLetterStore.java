package dev.stationmaster.metadata.memory;

import dev.stationmaster.metadata.DeadLetter;
import dev.stationmaster.metadata.DeadLetter.Delivery;
import dev.stationmaster.metadata.DeadLetterChoice;
import dev.stationmaster.metadata.DeadLetterSequences;
import dev.stationmaster.metadata.DeadLetterStore;
import dev.stationmaster.metadata.DeadLetterStore.Cause;
import dev.stationmaster.metadata.JobStore;
import dev.stationmaster.metadata.NewDeadLetter;
import dev.stationmaster.metadata.SearchText;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Dead letters by id.
final class MemoryDeadLetterStore implements DeadLetterStore {
    private static final Comparator<Place> NEWEST_FIRST =
            Comparator.comparing(Place::lastAt).thenComparingLong(Place::id).reversed();
    private static final Pattern ID = Pattern.compile("\\b(?=[a-fA-F-]*[0-9])[0-9a-fA-F-]{8,}\\b");
    private static final Pattern NUMBER = Pattern.compile("(\\b(?=\\w)|_)[0-9]+(?:[.,:][0-9]+)*|[0-9]{3,}");

    private final TreeMap<Long, DeadLetter> letters = new TreeMap<>();
    private final Map<Long, Dropped> dropped = new TreeMap<>();
    private final Map<Long, byte[]> mended = new TreeMap<>();
    private final MemoryResendAttemptStore attempts;
    private long lastId;

    private record Dropped(DeadLetter letter, long by, Instant at) {}

    MemoryDeadLetterStore(JobStore jobs) {
        this.attempts = new MemoryResendAttemptStore(this, jobs);
    }

    @Override
    public MemoryResendAttemptStore attempts() {
        return attempts;
    }

    /// Also true while a dropped row can be given back.
    synchronized boolean isStored(long id) {
        return letters.containsKey(id) || dropped.containsKey(id);
    }

    @Override
    public synchronized long add(NewDeadLetter letter) {
        Optional<DeadLetter> existing =
                letter.kind() == DeadLetter.Kind.POISON ? same(letter.streamId(), letter.sequence()) : Optional.empty();
        long id = existing.map(DeadLetter::id).orElseGet(() -> ++lastId);
        letters.put(id, merged(id, letter, existing));
        attempts.onFailed(id, letter);
        return id;
    }

    private Optional<DeadLetter> same(DeadLetter letter) {
        return letter.kind() == DeadLetter.Kind.POISON ? same(letter.streamId(), letter.sequence()) : Optional.empty();
    }

    private Optional<DeadLetter> same(long streamId, long sequence) {
        return letters.values().stream()
                .filter(row -> row.kind() == DeadLetter.Kind.POISON)
                .filter(row -> row.streamId() == streamId && row.sequence() == sequence)
                .findFirst();
    }

    @Override
    public synchronized List<Long> addAll(List<NewDeadLetter> all) {
        return all.stream().map(this::add).toList();
    }

    @Override
    public synchronized Optional<DeadLetter> byId(long id) {
        return Optional.ofNullable(letters.get(id));
    }

    @Override
    public synchronized Optional<DeadLetter> byMessage(long streamId, long sequence) {
        return letters.values().stream()
                .filter(row -> row.kind() == DeadLetter.Kind.POISON
                        && row.streamId() == streamId
                        && row.sequence() == sequence)
                .findFirst()
                .map(row -> shortened(row, 0));
    }

    @Override
    public synchronized List<DeadLetter> list(Filter filter) {
        Place below = filter.below();
        return newestFirst(row ->
                        fits(row, filter.which()) && (below == null || NEWEST_FIRST.compare(Place.of(row), below) > 0))
                .stream()
                .limit(filter.limit())
                .map(row -> shortened(row, filter.payloadBytesMax()))
                .toList();
    }

    private static boolean fits(DeadLetter row, DeadLetterChoice which) {
        String cause = which.cause();
        return (which.ids().isEmpty() || which.ids().contains(row.id()))
                && (which.station().isEmpty() || which.station().equals(row.station()))
                && (which.partition() == 0 || which.partition() == row.partition())
                && (which.kind() == null || which.kind() == row.kind())
                && (which.group().isEmpty() || row.groups().contains(which.group()))
                && (which.group().isEmpty()
                        || !which.groupOnly()
                        || row.groups().size() == 1)
                && (cause == null || cause.equals(cause(row)))
                && (which.maxId() == null || row.id() <= which.maxId())
                && (!which.resentOnly() || row.isResendWaiting())
                && (which.text().isEmpty() || has(row, which.text()));
    }

    private static boolean has(DeadLetter row, String text) {
        SearchText search = new SearchText(text);
        return search.occursIn(row.reason().getBytes(StandardCharsets.UTF_8)) || search.occursIn(row.payload());
    }

    private static String cause(DeadLetter row) {
        String reason = row.reason().substring(0, Math.min(1_000, row.reason().length()));
        String cause = NUMBER.matcher(ID.matcher(reason).replaceAll("#")).replaceAll("$1#");
        return cause.substring(0, Math.min(200, cause.length()));
    }

    @Override
    public synchronized long newestId() {
        return letters.isEmpty() ? 0 : letters.lastKey();
    }

    @Override
    public synchronized boolean reserveIdsThrough(long id) {
        boolean isBehind = lastId < id;
        lastId = Math.max(lastId, id);
        return isBehind;
    }

    @Override
    public synchronized List<DeadLetter> between(long aboveExclusive, long upToInclusive, int limit) {
        return letters.tailMap(aboveExclusive, false).values().stream()
                .takeWhile(row -> row.id() <= upToInclusive)
                .limit(limit)
                .map(row -> shortened(row, 0))
                .toList();
    }

    @Override
    public synchronized Map<String, Long> countByStation() {
        Map<String, Long> counts = new TreeMap<>();
        letters.values().forEach(row -> counts.merge(row.station(), 1L, Long::sum));
        return counts;
    }

    @Override
    public synchronized Map<String, Long> countByGroup(String station) {
        Map<String, Long> counts = new TreeMap<>();
        letters.values().stream()
                .filter(row -> row.station().equals(station))
                .forEach(row -> row.groups().forEach(group -> counts.merge(group, 1L, Long::sum)));
        return counts;
    }

    @Override
    public synchronized Map<String, Map<String, Long>> countByGroup() {
        Map<String, Map<String, Long>> counts = new TreeMap<>();
        letters.values().forEach(row -> counts.computeIfAbsent(row.station(), this::countByGroup));
        return counts;
    }

    @Override
    public synchronized List<Cause> causes(String station) {
        Map<List<String>, List<DeadLetter>> byCause = new LinkedHashMap<>();
        for (DeadLetter row :
                newestFirst(row -> station.isEmpty() || row.station().equals(station))) {
            byCause.computeIfAbsent(List.of(row.station(), cause(row)), _ -> new ArrayList<>())
                    .add(row);
        }
        return byCause.values().stream()
                .map(rows -> cause(rows.getFirst(), rows.size()))
                .sorted(Comparator.comparingLong(Cause::count)
                        .reversed()
                        .thenComparing(Cause::station)
                        .thenComparing(Cause::cause))
                .toList();
    }

    private Cause cause(DeadLetter newest, long count) {
        return Cause.builder()
                .station(newest.station())
                .cause(cause(newest))
                .count(count)
                .newest(newest.id())
                .groups(newest.groups())
                .deliveries(newest.deliveries())
                .lastAt(newest.lastAt())
                .maxId(newestId())
                .build();
    }

    @Override
    public synchronized long count(DeadLetterChoice which, Instant until) {
        return ids(which, until, 0, Integer.MAX_VALUE).size();
    }

    @Override
    public synchronized List<Long> ids(DeadLetterChoice which, Instant until, long above, int limit) {
        return letters.tailMap(above, false).values().stream()
                .filter(row -> fits(row, which) && !row.lastAt().isAfter(until))
                .map(DeadLetter::id)
                .limit(limit)
                .toList();
    }

    @Override
    public synchronized Map<Long, Resending> resend(Collection<Long> ids, Instant since, Predicate<DeadLetter> send) {
        Map<Long, Resending> outcomes = new LinkedHashMap<>();
        ids.forEach(id -> outcomes.computeIfAbsent(id, one -> resend(one, since, send)));
        return outcomes;
    }

    private Resending resend(long id, Instant since, Predicate<DeadLetter> send) {
        DeadLetter letter = letters.get(id);
        if (letter == null) {
            return Resending.GONE;
        }
        Instant before = letter.resent().at();
        if (before != null && !before.isBefore(since) && letter.isResendWaiting()) {
            return Resending.MARKED_BEFORE;
        }
        byte[] payload = mended.getOrDefault(id, letter.payload());
        if (!send.test(with(letter, letter.groups(), payload, letter.resent()))) {
            return Resending.UNSENT;
        }
        DeadLetter.Resent resent =
                new DeadLetter.Resent(letter.resent().times() + 1, later(Instant.now(), letter.lastAt()));
        letters.computeIfPresent(id, (key, now) -> with(now, now.groups(), now.payload(), resent));
        return Resending.SENT;
    }

    @Override
    public synchronized void mend(Map<Long, byte @Nullable []> payloads) {
        payloads.forEach((id, payload) -> {
            if (payload == null) {
                mended.remove(id);
            } else {
                mended.put(id, payload);
            }
        });
    }

    @Override
    public synchronized void setResent(Map<Long, DeadLetter.Resent> byId) {
        byId.forEach((id, resent) -> {
            letters.computeIfPresent(id, (_, row) -> with(row, row.groups(), row.payload(), resent));
            if (resent.at() == null) {
                attempts.onRemoved(id);
            }
        });
    }

    @Override
    public synchronized int removeGroups(Collection<Mark> marks) {
        List<Mark> removed = marks.stream()
                .filter(mark -> removeGroup(mark.id(), mark.group()))
                .toList();
        removed.forEach(mark -> attempts.onAcknowledged(mark.id()));
        return removed.size();
    }

    @Override
    public synchronized int removeGroup(String station, String group) {
        return (int) List.copyOf(letters.values()).stream()
                .filter(row -> row.station().equals(station) && removeGroup(row.id(), group))
                .count();
    }

    private boolean removeGroup(long id, String group) {
        DeadLetter row = letters.get(id);
        if (row == null || !row.groups().contains(group)) {
            return false;
        }
        List<String> groups =
                row.groups().stream().filter(name -> !name.equals(group)).toList();
        if (groups.isEmpty()) {
            letters.remove(id);
        } else {
            letters.put(id, with(row, groups, row.payload(), row.resent()));
        }
        return true;
    }

    @Override
    public synchronized int remove(DeadLetterChoice which) {
        return removeIf(row -> fits(row, which));
    }

    @Override
    public synchronized int drop(DeadLetterChoice which, long drop) {
        Instant now = Instant.now();
        return removeIf(row -> {
            boolean goes = fits(row, which);
            if (goes) {
                DeadLetter.Resent resent = row.isResendWaiting()
                        ? new DeadLetter.Resent(row.resent().times() - 1, null)
                        : row.resent();
                dropped.put(row.id(), new Dropped(with(row, row.groups(), row.payload(), resent), drop, now));
                attempts.onRemoved(row.id());
            }
            return goes;
        });
    }

    @Override
    public synchronized List<DeadLetterSequences> sequencesOfDrop(long drop) {
        return DeadLetterSequences.of(dropped.values().stream()
                .filter(one -> one.by() == drop)
                .map(Dropped::letter)
                .toList());
    }

    @Override
    public synchronized int giveBack(long drop) {
        int before = letters.size();
        dropped.values().removeIf(one -> {
            boolean comes = one.by() == drop && same(one.letter()).isEmpty();
            if (comes) {
                letters.put(one.letter().id(), one.letter());
            }
            return comes;
        });
        return letters.size() - before;
    }

    @Override
    public synchronized int removeDroppedBefore(Instant limit) {
        int before = dropped.size();
        dropped.values().removeIf(one -> one.at().isBefore(limit));
        return before - dropped.size();
    }

    @Override
    public synchronized int removeStation(String station, int partition) {
        return removeIf(row -> row.station().equals(station) && (partition == 0 || row.partition() == partition));
    }

    @Override
    public synchronized int removeBefore(Instant limit) {
        return removeIf(row -> row.lastAt().isBefore(limit));
    }

    @Override
    public synchronized Map<Long, String> stations(Collection<Long> ids) {
        return letters.values().stream()
                .filter(row -> ids.contains(row.id()))
                .collect(Collectors.toMap(DeadLetter::id, DeadLetter::station));
    }

    @Override
    public synchronized int removeStreams(Collection<Long> streamIds) {
        return removeIf(row -> row.kind() == DeadLetter.Kind.POISON && streamIds.contains(row.streamId()));
    }

    private List<DeadLetter> newestFirst(Predicate<DeadLetter> condition) {
        return letters.descendingMap().values().stream()
                .filter(condition)
                .sorted(Comparator.comparing(Place::of, NEWEST_FIRST))
                .toList();
    }

    private int removeIf(Predicate<DeadLetter> condition) {
        int before = letters.size();
        letters.values().removeIf(condition);
        return before - letters.size();
    }

    private static DeadLetter merged(long id, NewDeadLetter letter, Optional<DeadLetter> existing) {
        TreeSet<String> groups = new TreeSet<>();
        existing.ifPresent(row -> groups.addAll(row.groups()));
        if (!letter.group().isEmpty()) {
            groups.add(letter.group());
        }
        return new DeadLetter(
                id,
                letter.station(),
                letter.partition(),
                letter.streamId(),
                letter.sequence(),
                letter.kind(),
                List.copyOf(groups),
                existing.map(DeadLetter::reason)
                        .filter(known -> !known.isEmpty()
                                && Set.of("", NewDeadLetter.NO_REASON).contains(letter.reason()))
                        .orElse(letter.reason()),
                Math.max(
                        letter.deliveries(),
                        existing.map(DeadLetter::deliveries).orElse(0)),
                existing.map(DeadLetter::producer).orElse(letter.producer()),
                existing.map(DeadLetter::headers)
                        .orElseGet(() -> Collections.unmodifiableMap(new LinkedHashMap<>(letter.headers()))),
                existing.map(DeadLetter::payload).orElse(letter.payload()),
                existing.map(DeadLetter::size).orElse(letter.payload().length),
                existing.map(DeadLetter::sentAt).orElse(letter.sentAt()),
                existing.map(DeadLetter::firstAt).orElse(letter.at()),
                existing.map(row -> lastFailure(row, letter.at())).orElse(letter.at()),
                joined(existing.map(DeadLetter::trail).orElse(List.of()), letter.trail()),
                existing.map(DeadLetter::resent).orElse(DeadLetter.Resent.NEVER));
    }

    private static Instant lastFailure(DeadLetter row, Instant failedAt) {
        Instant resentAt = row.resent().at();
        if (!failedAt.isAfter(row.lastAt())) {
            return row.lastAt();
        }
        return resentAt == null ? failedAt : later(failedAt, resentAt.plusNanos(1_000));
    }

    private static Instant later(Instant one, Instant other) {
        return one.isAfter(other) ? one : other;
    }

    private static List<Delivery> joined(List<Delivery> known, List<Delivery> added) {
        Map<String, List<Delivery>> byGroup = Stream.concat(known.stream(), added.stream())
                .distinct()
                .sorted(Comparator.comparing(Delivery::at))
                .collect(Collectors.groupingBy(Delivery::group));
        return byGroup.values().stream()
                .flatMap(all -> all.stream().skip(Math.max(0, all.size() - TRAIL_MAX)))
                .sorted(Comparator.comparing(Delivery::at))
                .toList();
    }

    private static DeadLetter shortened(DeadLetter row, int bytesMax) {
        return row.payload().length <= bytesMax
                ? row
                : with(row, row.groups(), Arrays.copyOf(row.payload(), bytesMax), row.resent());
    }

    private static DeadLetter with(DeadLetter row, List<String> groups, byte[] payload, DeadLetter.Resent resent) {
        return new DeadLetter(
                row.id(),
                row.station(),
                row.partition(),
                row.streamId(),
                row.sequence(),
                row.kind(),
                groups,
                row.reason(),
                row.deliveries(),
                row.producer(),
                row.headers(),
                payload,
                row.size(),
                row.sentAt(),
                row.firstAt(),
                row.lastAt(),
                row.trail(),
                resent);
    }
}
