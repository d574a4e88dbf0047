package dev.stationmaster.desktop.preview;

import dev.stationmaster.desktop.link.LinkException;
import dev.stationmaster.gateway.contract.MessagePlace;
import dev.stationmaster.gateway.contract.MessagesView.Header;
import dev.stationmaster.gateway.contract.MessagesView.Message;
import dev.stationmaster.gateway.contract.SchedulesView;
import dev.stationmaster.gateway.contract.SchedulesView.Schedule;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/// One pending schedule of each kind, in every station.
public final class PreviewSchedules {
    public final List<Schedule> pending = new CopyOnWriteArrayList<>(List.of(
            schedule(3, 77, "@hourly", "", null),
            schedule(2, 12_388, "@every 60s", "", PreviewLink.NOW + 42_000),
            schedule(1, 9_104, "@at 2030-12-24T18:00:00Z", "", PreviewLink.NOW + 600_000),
            schedule(1, 8_215, "0 0 9 * * mon-fri", "Europe/Berlin", PreviewLink.NOW + 86_400_000)));

    public volatile List<Integer> missing = List.of();

    public static Schedule schedule(int partition, long sequence, String rule, String zone, @Nullable Long nextMillis) {
        return new Schedule(partition, sequence, rule, zone, nextMillis, PreviewLink.NOW - 3_600_000, 41, "", "")
                .withPayload(Base64.getEncoder().encodeToString(payload(sequence)), null);
    }

    private static byte[] payload(long sequence) {
        return ("{\"order\":" + sequence + ",\"action\":\"remind\"}").getBytes(StandardCharsets.UTF_8);
    }

    SchedulesView page(int offset, int limit) {
        return new SchedulesView(pending.stream().skip(offset).limit(limit).toList(), pending.size(), missing);
    }

    Message message(MessagePlace place) {
        Schedule schedule = find(place);
        byte[] payload = payload(place.sequence());
        return new Message(
                place.partition(),
                place.sequence(),
                schedule.createdMillis(),
                "shop",
                payload.length,
                List.of(new Header("Nats-Schedule", schedule.schedule())),
                Base64.getEncoder().encodeToString(payload),
                false,
                List.of());
    }

    SchedulesView.Sent send(MessagePlace place) {
        Schedule schedule = find(place);
        if (schedule.publishesOnce()) {
            pending.remove(schedule);
        }
        return new SchedulesView.Sent(place.partition(), 12_500, !schedule.publishesOnce());
    }

    void cancel(MessagePlace place) {
        pending.remove(find(place));
    }

    private Schedule find(MessagePlace place) {
        return pending.stream()
                .filter(schedule -> schedule.place().equals(place))
                .findFirst()
                .orElseThrow(
                        () -> LinkException.refused("SM-SCHEDULE-UNKNOWN", "No pending schedule " + place.written()));
    }
}
