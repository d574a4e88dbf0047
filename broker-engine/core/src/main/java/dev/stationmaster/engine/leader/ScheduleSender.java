package dev.stationmaster.engine.leader;

import dev.stationmaster.engine.account.AccountUsage;
import dev.stationmaster.engine.contract.ScheduleSendRequest;
import dev.stationmaster.engine.contract.ScheduleSendRequest.Reply;
import dev.stationmaster.engine.contract.ScheduleSendRequest.Result;
import dev.stationmaster.engine.delivery.StreamDelivery;
import dev.stationmaster.engine.group.GroupScope;
import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.partition.MessageHead;
import dev.stationmaster.engine.partition.PartitionView;
import dev.stationmaster.engine.replication.Outcome;
import dev.stationmaster.engine.replication.PartitionCommand.FireSchedules;
import dev.stationmaster.engine.replication.PartitionCommand.Firing;
import dev.stationmaster.engine.schedule.Schedule;
import dev.stationmaster.engine.schedule.ScheduleHeaders;
import dev.stationmaster.engine.storage.DamagedRecordException;
import dev.stationmaster.engine.stream.MessageTimers;
import dev.stationmaster.engine.stream.StreamConfig.Storage;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/// Responds to a [ScheduleSendRequest]. It proposes the same command as the [ScheduleRunner], which apply skips unless
/// the schedule still has the expected due time. So a single occurrence is published once, whichever of the two, or a
/// cancellation, comes first. Confined to the group loop.
record ScheduleSender(GroupLeader leader) {
    private static final JsonMapper JSON = JsonMapper.builder().build();

    void handle(Message request) {
        StreamDelivery stream = leader.stream(request.subject().substring(ScheduleSendRequest.SUBJECTS.length()));
        ScheduleSendRequest parsed = parse(request.payload());
        Consumer<Reply> respond = reply ->
                leader.router().deliver(request.reply(), Message.of(request.reply(), JSON.writeValueAsBytes(reply)));
        if (stream == null || parsed == null) {
            respond.accept(Reply.without(stream == null ? Result.UNKNOWN_STREAM : Result.INVALID));
        } else {
            send(stream.context(), stream.partition(), parsed.sequence(), respond);
        }
    }

    private static @Nullable ScheduleSendRequest parse(byte[] json) {
        try {
            return JSON.readValue(json, ScheduleSendRequest.class);
        } catch (JacksonException _) {
            return null;
        }
    }

    private void send(GroupScope group, PartitionView stream, long sequence, Consumer<Reply> respond) {
        long due = stream.timers().scheduleNanos(sequence);
        MessageHead head;
        String obstacle;
        try {
            head = due < 0 ? null : stream.loadHead(sequence, 0);
            obstacle = head == null ? "" : obstacle(group, stream, head, due);
        } catch (DamagedRecordException _) {
            respond.accept(Reply.refused("its stored message is damaged"));
            return;
        }
        if (head == null) {
            respond.accept(Reply.without(Result.NOT_PENDING));
            return;
        }

        if (!obstacle.isEmpty()) {
            respond.accept(Reply.refused(obstacle));
            return;
        }
        AccountUsage usage = leader.usage();
        boolean inMemory = stream.config().storage() == Storage.MEMORY;
        boolean counted = usage.isCounting();
        int bytes = head.message().headers().length + head.payloadBytes();
        if (counted && !usage.take(stream.streamId(), inMemory, bytes)) {
            respond.accept(Reply.refused("the account's storage limit is reached"));
            return;
        }
        boolean repeats =
                !Schedule.isOnce(ScheduleHeaders.of(head.message().headers()).pattern());
        Firing firing = new Firing(sequence, due, repeats ? due : Schedule.NONE, 0);
        group.propose(new FireSchedules(stream.streamId(), List.of(firing)), outcome -> {
            if (counted) {
                usage.done(inMemory, bytes);
            }
            respond.accept(reply(outcome, stream.timers().scheduleNanos(sequence) >= 0));
        });
    }

    /// Why the schedule cannot publish now; `""` if it can.
    private String obstacle(GroupScope group, PartitionView stream, MessageHead head, long due) {
        if (stream.timers().isSuspended()) {
            return "it is being restored";
        }
        if (stream.config().sealed()) {
            return "the stream is sealed";
        }
        if (due == MessageTimers.UNRESOLVED || group.defersTimedCommands()) {
            return "it is still starting; try again shortly";
        }
        return leader.scheduleCheck().holdReason(stream, head);
    }

    private static Reply reply(Outcome outcome, boolean isPending) {
        return switch (outcome) {
            case Outcome.Done(byte[] published)
            when published.length == Long.BYTES ->
                new Reply(Result.SENT, ByteBuffer.wrap(published).getLong(), isPending, "");
            case Outcome.Done _ ->
                isPending ? Reply.refused("it became due at the same moment") : Reply.without(Result.NOT_PENDING);
            case Outcome.Refused(var error) -> Reply.refused(error.description());
            case Outcome.Unknown _, Outcome.Stored _, Outcome.Duplicate _ -> Reply.without(Result.UNKNOWN);
        };
    }
}
