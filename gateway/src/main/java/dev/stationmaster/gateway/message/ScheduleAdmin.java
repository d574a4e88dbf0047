package dev.stationmaster.gateway.message;

import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.broker.BrokerLink;
import dev.stationmaster.gateway.broker.TimingHeaders;
import dev.stationmaster.gateway.contract.MessagePlace;
import dev.stationmaster.gateway.contract.MessagesView;
import dev.stationmaster.gateway.station.StationAdmin;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Reads and cancels single pending schedules. Thread-safe.
public final class ScheduleAdmin {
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
