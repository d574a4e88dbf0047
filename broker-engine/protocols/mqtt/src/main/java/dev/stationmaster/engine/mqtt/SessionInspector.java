package dev.stationmaster.engine.mqtt;

import static dev.stationmaster.engine.stationclient.BlockingCalls.await;

import dev.stationmaster.engine.contract.MqttSessionDetails;
import dev.stationmaster.engine.contract.MqttSessionRequests;
import dev.stationmaster.engine.stationclient.RecordTable;
import dev.stationmaster.engine.stationclient.StationClient;
import dev.stationmaster.engine.stationclient.StationException;
import dev.stationmaster.engine.stationclient.StationException.Kind;
import java.util.Arrays;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Describes stored sessions for the management API. Thread-safe; the methods block.
final class SessionInspector {
    /// A station without a leader must not hide the rest of a session.
    private static final long LAG_TIMEOUT_SECONDS = 3;

    private final MqttServices services;
    private final StationClient node;
    private final SessionCatalog catalog;
    private final SavedCopyCounter copies;

    SessionInspector(MqttServices services) {
        this.services = services;
        this.node = services.stations().openDetached("", ApplicationMessage.PROTOCOL, "mqtt-sessions");
        this.catalog = new SessionCatalog(services.stations());
        this.copies = new SavedCopyCounter(services.stations());
    }

    static StationException unknown(String clientId) {
        return new StationException(Kind.NOT_FOUND, "no MQTT session is stored for the client ID '" + clientId + "'");
    }

    MqttSessionRequests.Listing list(MqttSessionRequests.ListRequest request) {
        return catalog.list(request);
    }

    MqttSessionRequests.SavedCopies savedCopies() {
        return copies.countAll(catalog.all());
    }

    MqttSessionDetails details(MqttSessionRequests.Query query) {
        String name = MqttNames.session(query.clientId());
        SessionRecords.Revised found = services.sessions().find(name);
        if (found == null || found.record().presence().state() == SessionRecord.State.ENDING) {
            throw unknown(query.clientId());
        }
        SessionRecord record = found.record();
        List<MqttSessionDetails.Group> groups = groupsOf(name, record);
        Long saved = savedCopiesOf(name, found);
        List<MqttSessionDetails.Filter> all = filtersOf(name, record);
        List<MqttSessionDetails.Filter> matching = all.stream()
                .filter(each -> each.filter().contains(query.filter()))
                .toList();
        return new MqttSessionDetails(
                SessionCatalog.infoOf(name, record),
                sum(groups, saved),
                groups,
                saved,
                record.will() == null ? null : describe(record.will()),
                matching.stream().skip(query.offset()).limit(query.limit()).toList(),
                matching.size(),
                all.size());
    }

    /// Null if a part of it is unknown.
    @Nullable
    Long backlogOf(String name, SessionRecords.Revised session) {
        return sum(groupsOf(name, session.record()), savedCopiesOf(name, session));
    }

    private static @Nullable Long sum(List<MqttSessionDetails.Group> groups, @Nullable Long saved) {
        Long sum = saved;
        for (MqttSessionDetails.Group group : groups) {
            sum = sum == null || group.lag() == null ? null : (Long) (sum + group.lag());
        }
        return sum;
    }

    private List<MqttSessionDetails.Group> groupsOf(String name, SessionRecord record) {
        List<CompletableFuture<Optional<MqttSessionDetails.Group>>> groups =
                SessionCatalog.infoOf(name, record).stations().stream()
                        .filter(station -> node.station(station).isPresent())
                        .map(station -> node.admin()
                                .describeGroup(station, name)
                                .orTimeout(LAG_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                                .thenApply(info -> info.map(group -> new MqttSessionDetails.Group(
                                        station, group.undelivered() + group.unacknowledged())))
                                .exceptionally(_ -> Optional.of(new MqttSessionDetails.Group(station, null))))
                        .toList();
        return groups.stream().flatMap(group -> await(group).stream()).toList();
    }

    private @Nullable Long savedCopiesOf(String name, SessionRecords.Revised session) {
        try {
            return copies.count(SavedCopyCounter.Owner.of(name, session.record(), session.revision()));
        } catch (StationException _) {
            return null;
        }
    }

    private List<MqttSessionDetails.Filter> filtersOf(String name, SessionRecord record) {
        RecordTable pages = services.stations().table(StoredSubscriptions.TABLE);
        return Stream.concat(
                        record.subscriptions().stream(),
                        StoredSubscriptions.readPages(pages, name, record).stream()
                                .flatMap(page -> StoredSubscriptions.PageImage.parse(page).subscriptions().stream()))
                .map(each -> new MqttSessionDetails.Filter(
                        each.filter().text(), each.qos(), each.noLocal(), each.retainAsPublished(), each.sinceMillis()))
                .sorted(Comparator.comparing(MqttSessionDetails.Filter::filter))
                .toList();
    }

    private static MqttSessionDetails.Will describe(Will will) {
        ApplicationMessage message = will.message();
        byte[] payload = message.payload();
        byte[] head = Arrays.copyOf(payload, Math.min(payload.length, MqttSessionDetails.WILL_HEAD_BYTES));
        return new MqttSessionDetails.Will(
                message.topic(),
                message.qos(),
                message.retain(),
                will.delaySeconds(),
                Base64.getEncoder().encodeToString(head),
                payload.length);
    }
}
