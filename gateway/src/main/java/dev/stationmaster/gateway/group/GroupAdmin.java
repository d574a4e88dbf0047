package dev.stationmaster.gateway.group;

import dev.stationmaster.engine.contract.ConsumerPause;
import dev.stationmaster.engine.contract.ConsumerReset;
import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.broker.BrokerLink;
import dev.stationmaster.gateway.contract.GroupChange;
import dev.stationmaster.gateway.contract.GroupReset;
import dev.stationmaster.gateway.contract.MessageLoss;
import dev.stationmaster.gateway.station.LossPreviews;
import dev.stationmaster.gateway.station.StationAdmin;
import dev.stationmaster.gateway.undo.TakesBack;
import dev.stationmaster.metadata.Undo;
import dev.stationmaster.metadata.UndoStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// Puts consumer groups elsewhere, pauses, changes and removes them. Thread-safe.
///
/// Group names are matched exactly: to NATS clients, `Billing` and `billing` are two consumers.
public final class GroupAdmin implements TakesBack {
    private static final String RESET = "group-reset";
    private static final int GROUPS_MAX = 100;
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /// A pause without an end.
    private static final long FOREVER_MILLIS = 4_000_000_000_000L;

    /// The latest time that brokers of every release can convert to nanoseconds.
    private static final long TIME_MILLIS_MAX = Long.MAX_VALUE / 1_000_000;

    private static final Map<String, ConsumerReset.To> TARGETS = Map.of(
            "start", ConsumerReset.To.START,
            "newest", ConsumerReset.To.END,
            "sequence", ConsumerReset.To.SEQUENCE,
            "time", ConsumerReset.To.TIME,
            "back", ConsumerReset.To.BACK);

    private final BrokerLink link;
    private final StationAdmin stations;
    private final UndoStore undos;

    /// Where one partition of a group was.
    record Place(String station, String group, int partition, byte[] place) {}

    public GroupAdmin(BrokerLink link, StationAdmin stations, UndoStore undos) {
        this.link = link;
        this.stations = stations;
        this.undos = undos;
    }

    /// @throws Refusal where a group is unknown or a request makes no sense; nothing has moved then
    public GroupReset.Done reset(GroupReset request, String user) throws InterruptedException {
        List<GroupCalls> groups = groups(request);
        ConsumerReset.To to = TARGETS.get(request.to() == null ? "" : request.to());
        if (to == null) {
            throw Refusal.invalid("Field 'to' must be one of: start, newest, sequence, time, back");
        }
        boolean needsNumber = to != ConsumerReset.To.START && to != ConsumerReset.To.END;
        long at = request.at() == null ? -1 : request.at();
        if (to == ConsumerReset.To.TIME && request.at() != null) {
            at = Math.clamp(at, 0, TIME_MILLIS_MAX);
        }
        if (needsNumber && at < 0) {
            throw Refusal.invalid("Field 'at' must be a non-negative number when 'to' is '" + request.to() + "'");
        }
        int only = request.partition() == null ? 0 : request.partition();
        // What it would do also says whether it can be done to all of them.
        List<GroupReset.Partition> preview =
                move(groups, only, new ConsumerReset("", to, at, null, true), new ArrayList<>());
        List<MessageLoss> losses = new LossPreviews(stations).ofReset(preview);
        if (Boolean.TRUE.equals(request.dryRun())) {
            return GroupReset.Done.builder(preview).losses(losses).build();
        }
        List<Place> places = new ArrayList<>();
        try {
            return GroupReset.Done.builder(move(groups, only, new ConsumerReset("", to, at, null, false), places))
                    .losses(losses)
                    .undo(keep(groups, places, user))
                    .build();
        } catch (Refusal half) {
            // Groups that stand half here and half there help nobody.
            goBack(places);
            throw half;
        }
    }

    private List<GroupCalls> groups(GroupReset request) {
        List<GroupReset.Name> names = request.groups() == null ? List.of() : request.groups();
        if (names.isEmpty() || names.size() > GROUPS_MAX) {
            throw Refusal.invalid("Field 'groups' must contain between 1 and " + GROUPS_MAX
                    + " consumer groups, but has " + names.size());
        }
        return names.stream()
                .map(name ->
                        calls(name.station() == null ? "" : name.station(), name.group() == null ? "" : name.group()))
                .toList();
    }

    private GroupCalls calls(String station, String group) {
        StationsReply.Station found = stations.get(station);
        // The name becomes a token of a subject, and no consumer can have these characters.
        if (group.isEmpty() || group.chars().anyMatch(c -> c <= ' ' || c == '*' || c == '>')) {
            throw GroupCalls.unknownGroup(found.name(), group);
        }
        return new GroupCalls(link, found, group);
    }

    private static List<GroupReset.Partition> move(
            List<GroupCalls> groups, int only, ConsumerReset reset, List<Place> places) throws InterruptedException {
        List<GroupReset.Partition> moved = new ArrayList<>();
        for (GroupCalls group : groups) {
            List<StationsReply.Partition> partitions = group.station().partitionList().stream()
                    .filter(partition -> only == 0 || partition.partition() == only)
                    .toList();
            if (partitions.isEmpty()) {
                throw new Refusal(
                        Refusal.Kind.UNKNOWN,
                        "SM-PARTITION-UNKNOWN",
                        "Station " + group.station().name() + " has no partition " + only);
            }
            // One after the other, so that it is known which have moved when one fails.
            for (StationsReply.Partition partition : partitions) {
                ConsumerReset.Reply reply = reset(group, partition, reset);
                moved.add(new GroupReset.Partition(
                        group.station().name(),
                        group.group(),
                        partition.partition(),
                        reply.before(),
                        reply.next(),
                        reply.again(),
                        reply.skipped()));
                places.add(new Place(group.station().name(), group.group(), partition.partition(), reply.place()));
            }
        }
        return moved;
    }

    private static ConsumerReset.Reply reset(GroupCalls group, StationsReply.Partition partition, ConsumerReset reset)
            throws InterruptedException {
        ConsumerReset request =
                new ConsumerReset(group.consumer(), reset.to(), reset.at(), reset.place(), reset.dryRun());
        return group.ask(
                        List.of(partition),
                        ConsumerReset.SUBJECTS,
                        _ -> request,
                        ConsumerReset.Reply.class,
                        ConsumerReset.Reply::result)
                .values()
                .iterator()
                .next();
    }

    private long keep(List<GroupCalls> groups, List<Place> places, String user) {
        String target = groups.stream().map(GroupCalls::group).distinct().collect(Collectors.joining(", "));
        return undos.add(RESET, target, Json.mapper().writeValueAsString(places), user)
                .id();
    }

    private void goBack(List<Place> places) throws InterruptedException {
        for (Place place : places) {
            GroupCalls group = calls(place.station(), place.group());
            for (StationsReply.Partition partition : group.station().partitionList()) {
                if (partition.partition() == place.partition()) {
                    reset(group, partition, new ConsumerReset("", ConsumerReset.To.PLACE, 0, place.place(), false));
                }
            }
        }
    }

    @Override
    public String kind() {
        return RESET;
    }

    /// Puts groups back where they were before a reset. What was settled since stays settled.
    @Override
    public List<String> touches(Undo undo) {
        return Arrays.stream(Json.mapper().readValue(undo.data(), Place[].class))
                .map(Place::station)
                .toList();
    }

    @Override
    public String takeBack(Undo undo) throws InterruptedException {
        goBack(List.of(Json.mapper().readValue(undo.data(), Place[].class)));
        return "the reset of " + undo.target();
    }

    /// @throws Refusal `UNKNOWN`
    public void change(String station, String name, GroupChange change) throws InterruptedException {
        GroupCalls group = calls(station, name);
        Long until = change.pausedUntilMillis();
        if (change.paused() != null) {
            long paused = !change.paused() ? 0 : until == null ? FOREVER_MILLIS : Math.min(until, FOREVER_MILLIS);
            group.ask(
                    group.station().partitionList(),
                    ConsumerPause.SUBJECTS,
                    _ -> new ConsumerPause(group.consumer(), paused),
                    ConsumerPause.Reply.class,
                    ConsumerPause.Reply::result);
        }
        if (change.strict() != null) {
            for (StationsReply.Partition partition : group.station().partitionList()) {
                setOrder(group, partition, change.strict());
            }
        }
    }

    /// With one message out at a time, the next one of a partition waits until it is settled.
    private void setOrder(GroupCalls group, StationsReply.Partition partition, boolean isStrict) {
        JsonNode info = call(group, "CONSUMER.INFO." + partition.stream() + "." + group.consumer(), Map.of());
        ObjectNode config = (ObjectNode) info.path("config");
        config.put("max_ack_pending", isStrict ? 1 : -1);
        call(
                group,
                "CONSUMER.DURABLE.CREATE." + partition.stream() + "." + group.consumer(),
                Map.of("stream_name", partition.stream(), "config", config, "action", "update"));
    }

    /// What [#remove] would cost.
    ///
    /// @throws Refusal `UNKNOWN`
    public MessageLoss previewRemoval(String station, String name) {
        return new LossPreviews(stations)
                .ofGroupDeletion(station, name)
                .orElseThrow(() -> GroupCalls.unknownGroup(StationsReply.nameOf(station), name));
    }

    /// Removes the group with its position; members that are connected make it anew when they ask again.
    ///
    /// @throws Refusal `UNKNOWN`
    public void remove(String station, String name) {
        GroupCalls group = calls(station, name);
        boolean removed = false;
        for (StationsReply.Partition partition : group.station().partitionList()) {
            try {
                call(group, "CONSUMER.DELETE." + partition.stream() + "." + group.consumer(), Map.of());
                removed = true;
            } catch (Refusal e) {
                // A NATS client's consumer, or a group whose removal was interrupted, exists on some partitions only.
                if (e.kind() != Refusal.Kind.UNKNOWN) {
                    throw e;
                }
            }
        }
        if (!removed) {
            throw GroupCalls.unknownGroup(group.station().name(), name);
        }
    }

    private JsonNode call(GroupCalls group, String call, Map<String, ?> body) {
        byte[] payload = body.isEmpty() ? new byte[0] : Json.bytes(body);
        JsonNode reply = Json.mapper().readTree(link.request("$JS.API." + call, payload, TIMEOUT));
        JsonNode error = reply.path("error");
        if (error.isObject()) {
            throw error.path("code").asInt(0) == 404
                    ? GroupCalls.unknownGroup(group.station().name(), group.group())
                    : new Refusal(
                            Refusal.Kind.REFUSED,
                            "SM-GROUP-REFUSED",
                            error.path("description").asString("The broker rejected the request"));
        }
        return reply;
    }
}
