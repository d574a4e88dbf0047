package dev.stationmaster.engine.browse;

import dev.stationmaster.engine.contract.BrowsePage.Result;
import dev.stationmaster.engine.contract.ScheduleList;
import dev.stationmaster.engine.contract.ScheduleListRequest;
import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.partition.MessageHead;
import dev.stationmaster.engine.partition.PartitionView;
import dev.stationmaster.engine.partition.Partitions;
import dev.stationmaster.engine.partition.StoredMessage;
import dev.stationmaster.engine.router.Router;
import dev.stationmaster.engine.schedule.ScheduleHeaders;
import dev.stationmaster.engine.storage.DamagedRecordException;
import dev.stationmaster.engine.stream.DueQueue.Due;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/// Responds to a [ScheduleListRequest] at the leader of the stream's group. Confined to the group loop.
public record ScheduleListing(Partitions streams, Router router) {
    private static final JsonMapper JSON = JsonMapper.builder().build();

    public void handle(Message request) {
        router.deliver(request.reply(), Message.of(request.reply(), JSON.writeValueAsBytes(list(request))));
    }

    private ScheduleList list(Message message) {
        PartitionView stream = streams.named(message.subject().substring(ScheduleListRequest.SUBJECTS.length()));
        ScheduleListRequest request = parse(message.payload());
        if (stream == null || request == null) {
            return ScheduleList.without(stream == null ? Result.UNKNOWN_STREAM : Result.INVALID);
        }
        List<Due> earliest = stream.timers().schedulesDue(request.offset() + request.limit(), Long.MAX_VALUE);
        return new ScheduleList(
                stream.timers().scheduleCount(),
                earliest.stream()
                        .skip(request.offset())
                        .map(due -> entry(stream, due))
                        .toList());
    }

    private static @Nullable ScheduleListRequest parse(byte[] json) {
        try {
            return JSON.readValue(json, ScheduleListRequest.class);
        } catch (JacksonException _) {
            return null;
        }
    }

    private static ScheduleList.Entry entry(PartitionView stream, Due due) {
        MessageHead head = headUnlessDamaged(stream, due.sequence());
        if (head == null) {
            return new ScheduleList.Entry(due.sequence(), "", "", "", "", due.timeNanos(), 0, 0);
        }
        StoredMessage message = head.message();
        ScheduleHeaders headers = ScheduleHeaders.of(message.headers());
        return new ScheduleList.Entry(
                due.sequence(),
                message.subject(),
                headers.targetOf(message.subject()),
                headers.pattern(),
                headers.timeZone(),
                due.timeNanos(),
                message.timeNanos(),
                head.payloadBytes());
    }

    private static @Nullable MessageHead headUnlessDamaged(PartitionView stream, long sequence) {
        try {
            return stream.loadHead(sequence, 0);
        } catch (DamagedRecordException _) {
            return null;
        }
    }
}
