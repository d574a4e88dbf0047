package dev.stationmaster.gateway.group;

import dev.stationmaster.engine.contract.BrowsePage;
import dev.stationmaster.engine.contract.BrowseRequest;
import dev.stationmaster.engine.contract.DeliveryEvents;
import dev.stationmaster.engine.contract.DeliveryEvents.Kind;
import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.OrderJudge;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.broker.BrokerException;
import dev.stationmaster.gateway.broker.BrokerLink;
import dev.stationmaster.gateway.contract.Guarantee;
import dev.stationmaster.gateway.contract.OrderView;
import dev.stationmaster.gateway.contract.OrderView.Mark;
import dev.stationmaster.gateway.contract.OrderView.Outcome;
import dev.stationmaster.gateway.watch.GroupFigures;
import dev.stationmaster.gateway.watch.Picture;
import dev.stationmaster.gateway.watch.StationFigures;
import dev.stationmaster.gateway.watch.Watch;
import dev.stationmaster.metadata.MetadataStores;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// `GET /api/console/groups/{station}/{group}/order`. Thread-safe.
public final class OrderQuery {
    /// A member counts for the guarantee if it got a message this long before the group's last delivery, or later.
    private static final long RECENT_MILLIS = 60_000;

    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final Watch watch;
    private final Recordings recordings;
    private final BrokerLink link;
    private final MetadataStores metadata;

    public OrderQuery(Watch watch, Recordings recordings, BrokerLink link, MetadataStores metadata) {
        this.watch = watch;
        this.recordings = recordings;
        this.link = link;
        this.metadata = metadata;
    }

    /// @param marksMax for each partition; fewer if all together would exceed [OrderView#MARKS_MAX]
    /// @param untilMillis of the newest mark, 0 for no limit; it does not limit the findings or the guarantee
    /// @throws Refusal `UNKNOWN`
    public OrderView view(String station, String name, int marksMax, long untilMillis) {
        Picture picture = watch.lookFor(
                station, seen -> GroupQuery.find(seen, station, name).isPresent());
        StationFigures figures = picture.station(station).orElseThrow(() -> Refusal.unknownStation(station));
        GroupFigures group = GroupQuery.find(picture, station, name)
                .orElseThrow(() -> GroupCalls.unknownGroup(figures.name(), name));
        Optional<Recording> recording = recordings.look(figures.facts());
        MemberNames members = MemberNames.of(metadata, figures.name(), group.name());
        // A group with filters skips messages on purpose.
        OrderJudge judge = new OrderJudge(
                (partition, first, last) -> group.filterCount() > 0 || !isThere(figures, partition, first, last));
        List<OrderView.Lane> lanes = new ArrayList<>();
        List<Recording.Noted> evidence = new ArrayList<>();
        int limit = Math.min(
                marksMax, OrderView.MARKS_MAX / Math.max(1, group.partitions().size()));
        for (GroupFigures.OnPartition on : group.partitions()) {
            List<Recording.Noted> events =
                    recording.map(record -> record.events(on.partition())).orElse(List.of()).stream()
                            .filter(event -> event.group().equals(group.name())
                                    || event.group().isEmpty())
                            .toList();
            evidence.addAll(sinceReconfigured(events));
            List<Mark> marks = marks(events, members).stream()
                    .filter(mark -> untilMillis == 0 || mark.atMillis() <= untilMillis)
                    .toList();
            int earlier = Math.max(0, marks.size() - limit);
            lanes.add(new OrderView.Lane(
                    on.partition(),
                    marks.subList(earlier, marks.size()),
                    on.consumer().undelivered(),
                    earlier));
        }
        List<Recording.Noted> merged = evidence.stream()
                .sorted(Comparator.comparingLong(Recording.Noted::atNanos))
                .toList();
        merged.forEach(event -> tell(judge, event, members));
        int readers = Math.max(recentMembers(merged, members), members.connected());
        return new OrderView(
                recordings.mode(figures.facts()),
                recording.map(Recording::sinceMillis).orElse(null),
                Guarantee.of(
                        judge.deliveries(),
                        readers,
                        group.maxAckPending(),
                        judge.counts().keySet()),
                judge.deliveries(),
                readers,
                group.maxAckPending(),
                judge.counts(),
                judge.findings(),
                lanes,
                recording.map(Recording::holes).orElse(List.of()),
                figures.groups().stream()
                        .map(GroupFigures::name)
                        .filter(other -> !other.equals(group.name()))
                        .toList());
    }

    /// Deliveries under other settings, or to an earlier group of this name, are no evidence for the current guarantee.
    private static List<Recording.Noted> sinceReconfigured(List<Recording.Noted> events) {
        for (int i = events.size() - 1; i >= 0; i--) {
            if (events.get(i).kind() == Kind.MOVED && events.get(i).deliveries() == DeliveryEvents.RECONFIGURED) {
                return events.subList(i + 1, events.size());
            }
        }
        return events;
    }

    private static int recentMembers(List<Recording.Noted> events, MemberNames members) {
        List<Recording.Noted> deliveries =
                events.stream().filter(event -> event.kind() == Kind.DELIVERED).toList();
        return (int) deliveries.stream()
                .filter(event -> event.atMillis() >= deliveries.getLast().atMillis() - RECENT_MILLIS)
                .map(event -> members.of(event.client()))
                .distinct()
                .count();
    }

    private static void tell(OrderJudge judge, Recording.Noted event, MemberNames members) {
        String member = members.of(event.client());
        switch (event.kind()) {
            case DELIVERED ->
                judge.delivered(
                        event.partition(), event.sequence(), event.deliveries(), member, null, event.atMillis());
            case ACKED, GIVEN_UP, EXHAUSTED ->
                judge.settled(event.partition(), event.sequence(), member, event.atMillis());
            case NAKED -> judge.givenBack(event.partition(), event.sequence());
            case MOVED -> judge.interrupted(event.partition());
        }
    }

    /// One for each delivery, with what became of it.
    private static List<Mark> marks(List<Recording.Noted> events, MemberNames members) {
        List<Mark> marks = new ArrayList<>();
        Map<Long, Integer> open = new HashMap<>();
        int order = 0;
        for (Recording.Noted event : events) {
            // A negative ack of the last allowed delivery is followed by EXHAUSTED, which decides the outcome.
            Integer before = event.kind() == Kind.NAKED ? open.get(event.sequence()) : open.remove(event.sequence());
            if (before != null) {
                marks.set(before, ended(marks.get(before), event, order++));
            }
            if (event.kind() == Kind.DELIVERED) {
                open.put(event.sequence(), marks.size());
                marks.add(new Mark(
                        event.sequence(),
                        event.deliveries(),
                        members.of(event.client()),
                        event.atMillis(),
                        Outcome.IN_HAND));
            }
        }
        return marks;
    }

    private static Mark ended(Mark mark, Recording.Noted event, int order) {
        Outcome outcome = switch (event.kind()) {
            case ACKED -> Outcome.SETTLED;
            case GIVEN_UP, EXHAUSTED -> Outcome.GIVEN_UP;
            case DELIVERED, NAKED, MOVED -> Outcome.AGAIN;
        };
        return Mark.builder(mark.sequence(), mark.deliveries(), mark.member(), mark.atMillis())
                .outcome(outcome)
                .settlement(outcome == Outcome.AGAIN ? null : new OrderView.Settlement(event.atMillis(), order))
                .build();
    }

    /// Whether any of these messages is in the partition. While its leader does not say, nobody is accused.
    private boolean isThere(StationFigures station, int partition, long first, long last) {
        Optional<StationsReply.Partition> where = station.facts().partitionList().stream()
                .filter(one -> one.partition() == partition)
                .findFirst();
        if (where.isEmpty()) {
            return false;
        }
        BrowseRequest request =
                new BrowseRequest(BrowseRequest.Direction.UP, BrowseRequest.Start.SEQUENCE, first, 1, 1, 0);
        try {
            BrowsePage page = Json.read(
                    link.request(BrowseRequest.SUBJECTS + where.get().stream(), Json.bytes(request), TIMEOUT),
                    BrowsePage.class);
            return !page.messages().isEmpty() && page.messages().getFirst().sequence() <= last;
        } catch (BrokerException _) {
            return false;
        }
    }
}
