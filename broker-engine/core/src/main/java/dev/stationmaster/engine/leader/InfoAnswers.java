package dev.stationmaster.engine.leader;

import dev.stationmaster.engine.copying.CopyStatus;
import dev.stationmaster.engine.copying.StreamCopiers;
import dev.stationmaster.engine.delivery.ClientPin;
import dev.stationmaster.engine.delivery.ConsumerDelivery;
import dev.stationmaster.engine.delivery.DeliveryState;
import dev.stationmaster.engine.delivery.PullDelivery;
import dev.stationmaster.engine.delivery.PushDelivery;
import dev.stationmaster.engine.delivery.StreamDelivery;
import dev.stationmaster.engine.error.JetStreamError;
import dev.stationmaster.engine.jsapi.Answers;
import dev.stationmaster.engine.jsapi.ApiMetadata;
import dev.stationmaster.engine.jsapi.ApiTimes;
import dev.stationmaster.engine.jsapi.ConsumerConfigJson;
import dev.stationmaster.engine.jsapi.StreamConfigJson;
import dev.stationmaster.engine.jsapi.StreamSourceJson;
import dev.stationmaster.engine.partition.PartitionView;
import dev.stationmaster.engine.partition.PartitionView.Stats;
import dev.stationmaster.engine.replication.GroupId;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// Writes what is known of streams and consumers, field by field as JetStream does. Confined to the group loop.
final class InfoAnswers {
    private final String serverName;
    private final String domain;
    private final ClusterFacts cluster;

    /// @param domain of JetStream, `""` for none
    InfoAnswers(String serverName, String domain, ClusterFacts cluster) {
        this.serverName = serverName;
        this.cluster = cluster;
        this.domain = domain;
    }

    /// What a request for a stream's info may ask for in addition.
    ///
    /// @param subjects the page of subjects that was asked for, with their numbers of messages
    record StreamDetails(boolean deleted, Map<String, Long> subjects) {
        static final StreamDetails NONE = new StreamDetails(false, Map.of());
    }

    /// Adds `config`, `created`, `state`, `domain`, `cluster`, `alternates` and `ts`.
    ObjectNode stream(ObjectNode json, StreamDelivery desk, StreamDetails details) {
        PartitionView partition = desk.partition();
        int replicas =
                cluster.plannedReplicas(partition.streamId(), partition.config().replicas());
        json.set(
                "config",
                ApiMetadata.addToStream(
                        StreamConfigJson.write(partition.config().withReplicas(replicas))));
        json.put("created", ApiTimes.format(partition.createdNanos()));
        json.set("state", state(desk, details));
        if (!domain.isEmpty()) {
            json.put("domain", domain);
        }
        copies(json, desk.copies());
        cluster(json, desk.context().group(), true);
        List<String> alternates = cluster.alternates(partition.config().name());
        if (!alternates.isEmpty()) {
            ArrayNode list = json.putArray("alternates");
            alternates.forEach(name -> alternate(list.addObject().put("name", name)));
        }
        return json.put("ts", ApiTimes.format(desk.context().leaderTimeNanos()));
    }

    private void alternate(ObjectNode json) {
        if (!domain.isEmpty()) {
            json.put("domain", domain);
        }
        json.put("cluster", cluster.name());
    }

    private void cluster(ObjectNode json, GroupId group, boolean replicated) {
        ObjectNode own = json.putObject("cluster");
        if (!cluster.name().isEmpty()) {
            own.put("name", cluster.name());
        }
        own.put("leader", serverName);
        List<ClusterFacts.Replica> others = replicated ? cluster.replicas(group) : List.of();
        if (others.isEmpty()) {
            return;
        }
        ArrayNode list = own.putArray("replicas");
        for (ClusterFacts.Replica replica : others) {
            ObjectNode each = list.addObject().put("name", replica.name()).put("current", replica.current());
            if (replica.offline()) {
                each.put("offline", true);
            }
            each.put("active", 0);
            if (replica.lag() > 0) {
                each.put("lag", replica.lag());
            }
        }
    }

    private static void copies(ObjectNode json, StreamCopiers desk) {
        CopyStatus mirror = desk.mirror();
        if (mirror != null) {
            json.set("mirror", copy(mirror));
        }
        List<CopyStatus> sources = desk.sources();
        if (!sources.isEmpty()) {
            ArrayNode list = json.putArray("sources");
            sources.forEach(source -> list.add(copy(source)));
        }
    }

    private static ObjectNode copy(CopyStatus status) {
        ObjectNode json = JsonNodeFactory.instance
                .objectNode()
                .put("name", status.source().name())
                .put("lag", status.lag())
                .put("active", status.activeNanos());
        StreamSourceJson.writeSelection(json, status.source());
        JetStreamError error = status.error();
        if (error != null) {
            json.set("error", Answers.error(error));
        }
        return json;
    }

    private static ObjectNode state(StreamDelivery desk, StreamDetails details) {
        PartitionView partition = desk.partition();
        Stats stats = partition.stats();
        boolean untouched = stats.messages() == 0 && stats.lastSequence() == 0;
        ObjectNode state = JsonNodeFactory.instance
                .objectNode()
                .put("messages", stats.messages())
                .put("bytes", stats.bytes())
                .put("first_seq", untouched ? 0 : stats.firstSequence())
                .put("first_ts", ApiTimes.format(stats.firstTimeNanos()))
                .put("last_seq", stats.lastSequence())
                .put("last_ts", ApiTimes.format(stats.lastTimeNanos()));
        if (stats.subjectCount() > 0) {
            state.put("num_subjects", stats.subjectCount());
        }
        if (!details.subjects().isEmpty()) {
            ObjectNode page = state.putObject("subjects");
            details.subjects().forEach(page::put);
        }
        if (stats.deletedCount() > 0) {
            state.put("num_deleted", stats.deletedCount());
            if (details.deleted()) {
                ArrayNode deleted = state.putArray("deleted");
                partition.deleted().forEach(deleted::add);
            }
        }
        return state.put("consumer_count", desk.consumers().size());
    }

    /// Adds everything about a consumer.
    ObjectNode consumer(ObjectNode json, ConsumerDelivery desk) {
        desk.refresh();
        DeliveryState state = desk.state();
        json.put("stream_name", desk.partition().config().name());
        json.put("name", desk.name());
        json.put("created", ApiTimes.format(desk.createdNanos()));
        json.set("config", ApiMetadata.addToConsumer(ConsumerConfigJson.write(desk.config())));
        json.set("delivered", sequences(state.deliveredConsumer(), state.deliveredStream(), desk.lastDeliveredNanos()));
        json.set("ack_floor", sequences(state.ackFloorConsumer(), desk.ackFloorStream(), desk.lastAckedNanos()));
        json.put("num_ack_pending", state.ackPending());
        json.put("num_redelivered", state.redelivered());
        json.put("num_waiting", desk.waiting());
        json.put("num_pending", desk.undelivered());
        // Other consumers report exactly the fields of nats-server.
        if (desk.config().isKept()) {
            json.put("sm_num_returned", state.waitingAgain());
            json.put("sm_unused_ns", desk.unusedNanos());
        }
        cluster(json, desk.context.group(), desk.config().replicas() != 1);
        if (desk instanceof PushDelivery push && push.isActive()) {
            json.put("push_bound", true);
        }
        if (desk instanceof PullDelivery pulls && desk.config().priority().isEnabled()) {
            priorityGroup(json.putArray("priority_groups").addObject(), pulls);
        }
        if (desk.pauseLeftNanos() > 0) {
            json.put("paused", true).put("pause_remaining", desk.pauseLeftNanos());
        }
        return json.put("ts", ApiTimes.format(desk.context.leaderTimeNanos()));
    }

    /// Like nats-server, reports the first group only: all groups share one pin.
    private static void priorityGroup(ObjectNode json, PullDelivery consumer) {
        ClientPin pin = consumer.pin();
        json.put("group", consumer.config().priority().names().getFirst());
        if (!pin.id().isEmpty()) {
            json.put("pinned_client_id", pin.id());
        }
        json.put("pinned_ts", ApiTimes.format(pin.pinnedNanos()));
    }

    private static ObjectNode sequences(long consumerSequence, long streamSequence, long lastNanos) {
        ObjectNode json = JsonNodeFactory.instance
                .objectNode()
                .put("consumer_seq", consumerSequence)
                .put("stream_seq", streamSequence);
        return lastNanos == 0 ? json : json.put("last_active", ApiTimes.format(lastNanos));
    }
}
