package dev.stationmaster.gateway.attention;

import dev.stationmaster.engine.contract.RejectionsReply;
import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.broker.BrokerException;
import dev.stationmaster.gateway.broker.BrokerLink;
import dev.stationmaster.gateway.contract.AttentionView;
import dev.stationmaster.gateway.contract.AttentionView.Item;
import dev.stationmaster.gateway.contract.Rights;
import dev.stationmaster.gateway.watch.Picture;
import dev.stationmaster.gateway.watch.StationFigures;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.JacksonException;

/// Finds the stations whose schema rejects messages. The nodes count those whether or not they become dead letters.
public final class RejectionCheck implements AttentionCheck {
    private static final Duration TIMEOUT = Duration.ofMillis(1500);

    private final Cached<Optional<RejectionsReply>> rejections;

    public RejectionCheck(BrokerLink link) {
        this.rejections = new Cached<>(() -> read(link));
    }

    /// Empty if no node responds, or one of an earlier release.
    private static Optional<RejectionsReply> read(BrokerLink link) {
        try {
            byte[] reply = link.request(RejectionsReply.SUBJECT, Json.bytes(Map.of()), TIMEOUT);
            return Optional.ofNullable(Json.read(reply, RejectionsReply.class));
        } catch (BrokerException | JacksonException _) {
            return Optional.empty();
        }
    }

    @Override
    public String name() {
        return AttentionView.CHECK_SCHEMAS;
    }

    @Override
    public List<String> kinds() {
        return List.of(AttentionView.SCHEMA_REJECTIONS);
    }

    @Override
    public Result run(Picture picture, Rights rights) {
        if (!picture.isCurrent() || picture.sample().stations().isEmpty()) {
            return Result.UNKNOWN;
        }
        if (picture.stations().stream().noneMatch(station -> isChecked(station, rights))) {
            return Result.NONE;
        }
        return rejections
                .get()
                .map(reply -> new Result(
                        items(reply, picture, rights), reply.missing().isEmpty()))
                .orElse(Result.UNKNOWN);
    }

    private static boolean isChecked(StationFigures station, Rights rights) {
        return !station.facts().schema().isEmpty() && rights.mayRead(station.name());
    }

    private static List<Item> items(RejectionsReply reply, Picture picture, Rights rights) {
        return reply.stations().stream()
                .flatMap(rejected -> picture
                        .station(rejected.name())
                        .filter(station -> isChecked(station, rights))
                        .map(station ->
                                item(rejected, station.facts(), picture.queues().label(station.name()), rights))
                        .stream())
                .sorted(Comparator.comparingLong(Item::count).reversed().thenComparing(Item::station))
                .toList();
    }

    private static Item item(
            RejectionsReply.Station rejected, StationsReply.Station station, String label, Rights rights) {
        String text = "Schema " + station.schema() + " rejected " + ItemText.count(rejected.count(), "message")
                + " for " + label + ".";
        return Item.builder(AttentionView.SCHEMA_REJECTIONS, AttentionView.CRITICAL, text)
                .station(station.name())
                .schema(station.schema())
                .count(rejected.count())
                .latestMillis(rejected.lastMillis())
                .client(ItemText.shorten(rejected.producer()))
                .remedy("Fix the producer or the schema.", "schema", "show", station.schema())
                .dismissible(rights.mayWrite(station.name()))
                .build();
    }
}
