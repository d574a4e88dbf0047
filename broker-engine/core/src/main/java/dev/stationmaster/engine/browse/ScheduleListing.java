package dev.stationmaster.engine.browse;

import dev.stationmaster.engine.contract.BrowsePage.Result;
import dev.stationmaster.engine.contract.ScheduleList;
import dev.stationmaster.engine.contract.ScheduleListRequest;
import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.partition.MessageHead;
import dev.stationmaster.engine.partition.PartitionView;
import dev.stationmaster.engine.partition.Partitions;
import dev.stationmaster.engine.partition.ScheduleCheck;
import dev.stationmaster.engine.partition.StoredMessage;
import dev.stationmaster.engine.router.Router;
import dev.stationmaster.engine.schedule.ScheduleHeaders;
import dev.stationmaster.engine.storage.DamagedRecordException;
import dev.stationmaster.engine.stream.DueQueue.Due;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/// Responds to a [ScheduleListRequest] at the leader of the stream's group. Confined to the group loop.
public record ScheduleListing(Partitions streams, Router router, ScheduleCheck check) {
    private static final JsonMapper JSON = JsonMapper.builder().build();

    /// A page ends early after this much payload was validated, to keep the turn short.
    private static final int VALIDATED_BYTES_MAX = 256 * 1024;

    private static final int PAYLOAD_HEAD_BYTES = 512;

    /// @deprecated lists no schedule as held; use the constructor with a [ScheduleCheck]
    @Deprecated
    public ScheduleListing(Partitions streams, Router router) {
        this(streams, router, ScheduleCheck.NONE);
    }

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
        boolean readsPayloads = check.readsPayloads(stream);
        List<ScheduleList.Entry> page = new ArrayList<>();
        long bytes = 0;
        for (int i = request.offset(); i < earliest.size() && bytes < VALIDATED_BYTES_MAX; i++) {
            page.add(entry(stream, earliest.get(i)));
            bytes += readsPayloads ? page.getLast().payloadBytes() : 0;
        }
        return new ScheduleList(stream.timers().scheduleCount(), page);
    }

    private static @Nullable ScheduleListRequest parse(byte[] json) {
        try {
            return JSON.readValue(json, ScheduleListRequest.class);
        } catch (JacksonException _) {
            return null;
        }
    }

    private ScheduleList.Entry entry(PartitionView stream, Due due) {
        ScheduleList.Entry.Builder entry =
                ScheduleList.Entry.builder().sequence(due.sequence()).nextNanos(due.timeNanos());
        try {
            MessageHead head = stream.loadHead(due.sequence(), PAYLOAD_HEAD_BYTES);
            if (head == null) {
                return entry.build();
            }
            StoredMessage message = head.message();
            ScheduleHeaders headers = ScheduleHeaders.of(message.headers());
            return entry.holdReason(check.holdReason(stream, head))
                    .author(ScheduleHeaders.value(message.headers(), ScheduleHeaders.AUTHOR))
                    .subject(message.subject())
                    .target(headers.targetOf(message.subject()))
                    .schedule(headers.pattern())
                    .timeZone(headers.timeZone())
                    .createdNanos(message.timeNanos())
                    .payloadBytes(head.payloadBytes())
                    .payload(Base64.getEncoder().encodeToString(message.payload()))
                    .build();
        } catch (DamagedRecordException _) {
            return entry.build();
        }
    }
}
