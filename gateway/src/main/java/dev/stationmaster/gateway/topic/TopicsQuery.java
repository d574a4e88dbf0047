package dev.stationmaster.gateway.topic;

import dev.stationmaster.engine.contract.BrowsePage;
import dev.stationmaster.engine.contract.SubjectReply;
import dev.stationmaster.engine.contract.SubjectRequest;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.contract.PayloadFields;
import dev.stationmaster.gateway.contract.Rights;
import dev.stationmaster.gateway.contract.TopicCoverage;
import dev.stationmaster.gateway.contract.TopicDetail;
import dev.stationmaster.gateway.contract.TopicList;
import dev.stationmaster.gateway.contract.TopicSeries;
import dev.stationmaster.gateway.contract.TopicTree;
import dev.stationmaster.gateway.contract.TopicValue;
import dev.stationmaster.gateway.message.FieldReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/// The topics that a caller may read: as a list, as a tree, and singly with their history. Thread-safe.
public final class TopicsQuery {
    private static final int PAYLOAD_BYTES_MAX = 256 * 1024;
    private static final int HISTORY_PAYLOAD_BYTES_MAX = 64 * 1024;
    private static final Duration HISTORY_BUDGET = Duration.ofSeconds(3);
    private static final Duration LOADING_WAIT = Duration.ofSeconds(4);

    private final TopicIndex index;
    private final TopicValues values;
    private final Function<String, Optional<FieldReader>> decoders;

    private record Listing(TopicCoverage coverage, Set<String> silentGroups) {
        static Listing of(TopicCatalog catalog, TopicAccess access) {
            return new Listing(catalog.coverage(access), catalog.silentGroups());
        }
    }

    private record Lookup(KnownTopic topic, String station, TopicCoverage coverage) {}

    /// @param decoders of a station's Protobuf and Avro messages; empty if it no longer exists
    public TopicsQuery(TopicIndex index, Function<String, Optional<FieldReader>> decoders) {
        this.index = index;
        this.values = new TopicValues(index.requests());
        this.decoders = decoders;
    }

    /// @param after `""` for the first page
    public TopicList list(TopicSelection selection, String after, int limit, Rights rights) {
        List<KnownTopic> page = new ArrayList<>();
        long[] total = {0};
        Listing listing = index.read(TopicIndex.Freshness.NOW, rights, (catalog, access) -> {
            catalog.visit(selection, access, topic -> {
                total[0]++;
                if (page.size() <= limit && TopicOrder.compare(topic.name(), after) > 0) {
                    page.add(topic);
                }
                return true;
            });
            return Listing.of(catalog, access);
        });
        List<KnownTopic> listed = page.subList(0, Math.min(limit, page.size()));
        Map<String, TopicValue> previews = selection.isRetainedOnly()
                ? values.retainedPreviews(listed, listing.silentGroups())
                : values.previews(listed, listing.silentGroups());
        return new TopicList(
                listed.stream()
                        .map(topic -> new TopicList.Entry(
                                topic.name(),
                                topic.retained() != null,
                                KnownTopic.knownRate(topic.perSecond()),
                                previews.get(topic.name())))
                        .toList(),
                total[0],
                page.size() > limit ? listed.getLast().name() : null,
                listing.coverage());
    }

    public TopicTree tree(TopicTree.Query query, Rights rights) {
        TopicSelection selection = TopicSelection.search(
                Objects.requireNonNullElse(query.filter(), ""), Objects.requireNonNullElse(query.retained(), false));
        TreeWindow window = new TreeWindow(query);
        Listing listing = index.read(TopicIndex.Freshness.RECENT, rights, (catalog, access) -> {
            catalog.visit(selection, access, topic -> {
                window.add(topic);
                return true;
            });
            return Listing.of(catalog, access);
        });
        return window.toTree(
                selection.isRetainedOnly()
                        ? values.retainedPreviews(window.topics(), listing.silentGroups())
                        : values.previews(window.topics(), listing.silentGroups()),
                listing.coverage());
    }

    public TopicDetail detail(String name, Rights rights) {
        Lookup found = lookUp(name, TopicIndex.Freshness.NOW, rights);
        if (found.coverage().missing().contains(TopicCoverage.RETAINED)) {
            throw TopicRequests.unavailable("the retained messages", "no node responded");
        }
        Optional<TopicValues.Stored> stored = values.last(found.topic(), PAYLOAD_BYTES_MAX);
        TopicValue last = stored.map(one -> decoded(one.last())).orElse(null);
        TopicValue retained = values.retained(found.topic(), PAYLOAD_BYTES_MAX)
                .map(this::decoded)
                .orElse(null);
        TopicValue newest = last == null ? retained : last;
        return new TopicDetail(
                name,
                found.station(),
                stored.map(TopicValues.Stored::messages).orElse(0L),
                last,
                retained,
                newest == null || newest.payloadBytes() > HISTORY_PAYLOAD_BYTES_MAX
                        ? List.of()
                        : NumericFields.pathsIn(PayloadFields.readable(newest.payload(), newest.fields())));
    }

    private TopicValue decoded(TopicValue value) {
        // The stored time is rounded down, and must not fall before the schema's term.
        long nanos = TimeUnit.MILLISECONDS.toNanos(value.storedMillis() + 1) - 1;
        return value.truncated()
                ? value
                : value.withPayload(
                        value.payload(),
                        decoders.apply(value.station())
                                .flatMap(decoder -> decoder.of(nanos, value.decodePayload()))
                                .orElse(null));
    }

    /// @param field `""` for the payload itself
    public TopicSeries series(String name, String field, long sinceMillis, Rights rights) {
        Function<byte[], Optional<Double>> number = NumericFields.reader(field);
        KnownTopic topic = lookUp(name, TopicIndex.Freshness.RECENT, rights).topic();
        long deadline = System.nanoTime() + HISTORY_BUDGET.toNanos();
        List<TopicSeries.Point> points = new ArrayList<>();
        long completeFromMillis = 0;
        for (TopicPartition partition : topic.partitions()) {
            Optional<FieldReader> decoder = decoders.apply(partition.station());
            long position = SubjectRequest.START;
            long reachedMillis = 1;
            int read = 0;
            do {
                SubjectReply reply = index.requests()
                        .ask(
                                partition,
                                new SubjectRequest.History(
                                        partition.subjectOf(name), position, sinceMillis, HISTORY_PAYLOAD_BYTES_MAX));
                for (BrowsePage.Message message : reply.messages()) {
                    long millis = TimeUnit.NANOSECONDS.toMillis(message.storedNanos());
                    number.apply(readable(message, decoder))
                            .ifPresent(value -> points.add(new TopicSeries.Point(millis, value)));
                    reachedMillis = millis;
                }
                read += reply.messages().size();
                position = reply.next();
            } while (position != 0 && read < TopicSeries.MESSAGES_MAX && System.nanoTime() - deadline < 0);
            completeFromMillis = Math.max(completeFromMillis, position == 0 ? 0 : reachedMillis);
        }
        long from = completeFromMillis;
        return new TopicSeries(
                points.reversed().stream()
                        .filter(point -> point.storedMillis() >= from)
                        .sorted(Comparator.comparingLong(TopicSeries.Point::storedMillis))
                        .toList(),
                from > 0);
    }

    private static byte[] readable(BrowsePage.Message message, Optional<FieldReader> decoder) {
        return decoder.flatMap(reader -> reader.of(message.storedNanos(), message.payload()))
                .map(PayloadFields::json)
                .map(json -> json.getBytes(StandardCharsets.UTF_8))
                .orElse(message.payload());
    }

    /// Waits for the index, because to find nothing would be a wrong response.
    private Lookup lookUp(String name, TopicIndex.Freshness freshness, Rights rights) {
        if (!TopicSelection.isTopic(name)) {
            throw Refusal.invalid("Invalid topic '" + name + "': it must not be empty, or contain + or #");
        }
        long deadline = System.nanoTime() + LOADING_WAIT.toNanos();
        Lookup found;
        do {
            found = index.read(freshness, rights, (catalog, access) -> find(name, catalog, access));
        } while (found.coverage().loading() && System.nanoTime() - deadline < 0);
        if (found.coverage().loading()) {
            throw TopicRequests.unavailable("topic " + name, "the topics are still being listed");
        }
        if (found.topic().partitions().isEmpty()) {
            String prefix = found.station() + "/";
            if (found.coverage().missing().stream().anyMatch(label -> label.startsWith(prefix))) {
                throw TopicRequests.unavailable("station " + found.station(), "a leader did not respond");
            }
        }
        return found;
    }

    private static Lookup find(String name, TopicCatalog catalog, TopicAccess access) {
        List<KnownTopic> found = new ArrayList<>();
        catalog.visit(TopicSelection.filter(name, false), access, topic -> !found.add(topic));
        String station = access.stationOf(name);
        if (found.isEmpty() && !access.mayRead(station, name)) {
            throw Refusal.forbidden("User " + access.user() + " has no read permission for topic " + name);
        }
        return new Lookup(
                found.isEmpty() ? new KnownTopic(name, List.of(), null, 0) : found.getFirst(),
                station,
                catalog.coverage(access));
    }
}
