package dev.stationmaster.gateway.group;

import dev.stationmaster.engine.contract.ConsumerDetails;
import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.broker.BrokerLink;
import dev.stationmaster.gateway.contract.GroupView;
import dev.stationmaster.gateway.contract.GroupsView;
import dev.stationmaster.gateway.watch.GroupFigures;
import dev.stationmaster.gateway.watch.GroupStats;
import dev.stationmaster.gateway.watch.Picture;
import dev.stationmaster.gateway.watch.StationFigures;
import dev.stationmaster.gateway.watch.Watch;
import dev.stationmaster.metadata.ConsumerMember;
import dev.stationmaster.metadata.MetadataException;
import dev.stationmaster.metadata.MetadataStores;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// `GET /api/console/groups/{station}/{group}`. Thread-safe.
public final class GroupQuery {
    private static final int IN_HAND_MAX = 1_000;
    /// A leader that was killed never answers, and the news of that must not wait for it.
    private static final Duration LOOK_TIMEOUT = Duration.ofMillis(1500);

    private final Watch watch;
    private final GroupsQuery groups;
    private final BrokerLink link;
    private final MetadataStores metadata;

    public GroupQuery(Watch watch, GroupsQuery groups, BrokerLink link, MetadataStores metadata) {
        this.watch = watch;
        this.groups = groups;
        this.link = link;
        this.metadata = metadata;
    }

    /// @throws Refusal `UNKNOWN`
    public GroupView view(String station, String group) throws InterruptedException {
        Picture picture =
                watch.lookFor(station, seen -> find(seen, station, group).isPresent());
        StationFigures figures = picture.station(station).orElseThrow(() -> Refusal.unknownStation(station));
        GroupFigures found =
                find(picture, station, group).orElseThrow(() -> GroupCalls.unknownGroup(figures.name(), group));
        Members members = members(figures, found);
        GroupsView.Row row = groups.row(picture, figures, found);
        long paused = found.pausedMillis();
        return new GroupView(
                named(row, members.all()),
                new GroupView.Settings(
                        found.ackWaitMillis(),
                        found.maxDeliver(),
                        found.maxAckPending(),
                        found.maxAckPending() == 1,
                        paused == 0 ? null : (Long) (picture.sample().atMillis() + paused)),
                found.partitions().stream().map(on -> partition(figures, on)).toList(),
                members.all(),
                members.inHand(),
                picture.ageMillis(),
                members.missing(),
                members.damage());
    }

    static Optional<GroupFigures> find(Picture picture, String station, String group) {
        return picture.station(station)
                .flatMap(figures -> figures.groups().stream()
                        .filter(one -> one.name().equals(group.replace('#', '.')))
                        .findFirst());
    }

    /// Whom the diagnosis speaks of has a name here.
    private static GroupsView.Row named(GroupsView.Row row, List<GroupView.Member> members) {
        Optional<String> whom = Whom.of(row.diagnosis().kind(), members);
        if (whom.isEmpty()) {
            return row;
        }
        return new GroupsView.Row(
                row.station(),
                row.group(),
                row.members(),
                row.lag(),
                row.undelivered(),
                row.ackPending(),
                row.oldestMillis(),
                row.trendPerSecond(),
                row.caughtUpInMillis(),
                row.outPerSecond(),
                row.settledPerSecond(),
                row.deadLetters(),
                row.diagnosis().by(whom.get()),
                row.recent());
    }

    private static GroupView.Partition partition(StationFigures station, GroupFigures.OnPartition on) {
        GroupStats.Consumer consumer = on.consumer();
        StationFigures.OnPartition here = station.partitions().stream()
                .filter(partition -> partition.partition().partition() == on.partition())
                .findFirst()
                .orElseThrow();
        GroupStats.Stream stream = here.stream();
        return new GroupView.Partition(
                on.partition(),
                here.leader(),
                consumer.ackFloorSeq(),
                consumer.deliveredSeq(),
                stream == null ? consumer.deliveredSeq() : stream.lastSeq(),
                consumer.ackPending(),
                consumer.undelivered(),
                consumer.redelivered(),
                on.inPerSecond(),
                on.settledPerSecond());
    }

    private record Members(
            List<GroupView.Member> all,
            List<GroupView.InHand> inHand,
            List<Integer> missing,
            List<GroupView.Damage> damage) {}

    private Members members(StationFigures station, GroupFigures group) throws InterruptedException {
        List<ConsumerMember> rows = rows(station.name(), group.name());
        GroupCalls calls = new GroupCalls(link, station.facts(), group.name(), LOOK_TIMEOUT);
        Readers readers = new Readers(rows);
        List<GroupView.InHand> inHand = new ArrayList<>();
        List<GroupView.Damage> damage = new ArrayList<>();
        List<Integer> missing = new ArrayList<>();
        for (StationsReply.Partition partition : station.facts().partitionList()) {
            try {
                Map<Integer, ConsumerDetails.Reply> reply = calls.ask(
                        List.of(partition),
                        ConsumerDetails.SUBJECTS,
                        _ -> new ConsumerDetails(calls.consumer()),
                        ConsumerDetails.Reply.class,
                        ConsumerDetails.Reply::result);
                reply.values().forEach(details -> {
                    if (details.skippedCount() > 0 || details.awaitingRepair() > 0) {
                        damage.add(new GroupView.Damage(
                                partition.partition(),
                                details.skippedCount(),
                                details.skipped(),
                                details.awaitingRepair()));
                    }
                    details.readers().forEach(readers::add);
                    details.inHand()
                            .forEach(one -> inHand.add(new GroupView.InHand(
                                    partition.partition(),
                                    one.sequence(),
                                    one.reader() < 0
                                            ? ""
                                            : readers.nameOf(details.readers().get(one.reader())),
                                    one.deliveries(),
                                    one.sinceMillis(),
                                    one.waits())));
                });
            } catch (Refusal away) {
                missing.add(partition.partition());
            }
        }
        return new Members(
                readers.members(),
                inHand.stream()
                        .sorted(Comparator.comparingLong(GroupView.InHand::sinceMillis))
                        .limit(IN_HAND_MAX)
                        .toList(),
                missing,
                damage);
    }

    private List<ConsumerMember> rows(String station, String group) {
        try {
            return metadata.consumers().ofGroup(station, group);
        } catch (MetadataException _) {
            return List.of();
        }
    }
}
