package dev.stationmaster.gateway.message;

import dev.stationmaster.engine.contract.ScheduleSendRequest;
import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.broker.BrokerException;
import dev.stationmaster.gateway.broker.BrokerLink;
import dev.stationmaster.gateway.broker.TimingHeaders;
import dev.stationmaster.gateway.contract.MessagePlace;
import dev.stationmaster.gateway.contract.MessagesView;
import dev.stationmaster.gateway.contract.SchedulesView;
import dev.stationmaster.gateway.station.StationAdmin;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Reads, sends and cancels single pending schedules. Thread-safe.
public final class ScheduleAdmin {
    private static final Duration SEND_TIMEOUT = Duration.ofSeconds(8);

    private final BrokerLink link;
    private final StationAdmin stations;
    private final MessageSchemas schemas;
    private final MessageRemoval removal;

    public ScheduleAdmin(BrokerLink link, StationAdmin stations, MessageSchemas schemas, MessageRemoval removal) {
        this.link = link;
        this.stations = stations;
        this.schemas = schemas;
        this.removal = removal;
    }

    /// @throws Refusal `UNKNOWN` unless a schedule is pending there
    public MessagesView.Message message(String name, MessagePlace place) {
        StationsReply.Station station = stations.get(name);
        return MessagesQuery.view(
                station.name(), pending(station, place), new FieldReader(schemas, station), Optional.empty(), Map.of());
    }

    /// Never deletes an ordinary message: a sequence is not reused between the check and the deletion.
    ///
    /// @throws Refusal `UNKNOWN` unless a schedule is pending there
    public void cancel(String name, MessagePlace place) throws InterruptedException {
        StationsReply.Station station = stations.get(name);
        pending(station, place);
        if (removal.delete(station, List.of(place)).deleted() == 0) {
            throw unknown(station, place);
        }
    }

    /// Publishes the schedule's message now. Not retried, because a repeating schedule would publish twice.
    ///
    /// @throws Refusal `UNKNOWN` unless a schedule is pending there; `REFUSED` if it is held
    public SchedulesView.Sent sendNow(String name, MessagePlace place) {
        StationsReply.Station station = stations.get(name);
        String subject = ScheduleSendRequest.SUBJECTS
                + PartitionReader.of(link, station, place.partition()).partition().stream();
        String schedule = "Schedule " + place.written() + " of station " + station.name();
        ScheduleSendRequest.Reply reply = requestSend(subject, place.sequence());
        return switch (reply.result()) {
            case SENT -> new SchedulesView.Sent(place.partition(), reply.sequence(), reply.isPending());
            case NOT_PENDING -> throw unknown(station, place);
            case UNKNOWN_STREAM -> throw Refusal.unknownStation(station.name());
            case REFUSED ->
                throw new Refusal(
                        Refusal.Kind.REFUSED, "SM-SCHEDULE-NOT-SENT", schedule + " was not sent: " + reply.reason());
            case UNKNOWN ->
                throw new Refusal(
                        Refusal.Kind.TIMEOUT,
                        "SM-SCHEDULE-UNCONFIRMED",
                        schedule
                                + " may or may not have been sent: its leader did not confirm. Check the station's messages before you try again");
            case NOT_ALLOWED, INVALID ->
                throw new IllegalStateException("The broker returned " + reply.result() + " for " + schedule);
        };
    }

    private ScheduleSendRequest.Reply requestSend(String subject, long sequence) {
        try {
            return Json.read(
                    link.request(subject, Json.bytes(new ScheduleSendRequest(sequence)), SEND_TIMEOUT),
                    ScheduleSendRequest.Reply.class);
        } catch (BrokerException e) {
            return switch (e.kind()) {
                case TIMEOUT, LOST -> ScheduleSendRequest.Reply.without(ScheduleSendRequest.Result.UNKNOWN);
                case NO_RESPONDERS ->
                    ScheduleSendRequest.Reply.refused("the node's release does not support this; upgrade all nodes");
                default -> throw e;
            };
        }
    }

    private StoredMessage pending(StationsReply.Station station, MessagePlace place) {
        PartitionReader reader = PartitionReader.of(link, station, place.partition());
        return reader.get(place.sequence())
                .filter(message -> isSchedule(reader, message))
                .orElseThrow(() -> unknown(station, place));
    }

    private static boolean isSchedule(PartitionReader reader, StoredMessage message) {
        return StationsReply.isStream(reader.station().name())
                ? message.userHeaders().containsKey(TimingHeaders.SCHEDULE)
                : message.stored().subject().equals(TimingHeaders.scheduleSubject(reader.partition().stream()));
    }

    private static Refusal unknown(StationsReply.Station station, MessagePlace place) {
        return new Refusal(
                Refusal.Kind.UNKNOWN,
                "SM-SCHEDULE-UNKNOWN",
                "Station " + station.name() + " has no pending schedule " + place.written()
                        + "; it may have been published or canceled");
    }
}
