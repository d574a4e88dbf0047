package dev.stationmaster.gateway.station;

import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.engine.contract.StreamMove;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.broker.BrokerLink;
import dev.stationmaster.gateway.contract.StationChange;
import dev.stationmaster.metadata.Tag;
import dev.stationmaster.metadata.TagStore;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Changes the settings and the tags of a station that is there.
public final class StationEditor {
    private static final int TAG_MAX = 20;

    private final StationAdmin stations;
    private final StationQuery query;
    private final LossPreviews losses;
    private final Moves moves;
    private final TagStore tags;
    private final RecordingSettings recording;

    public StationEditor(
            BrokerLink link, StationAdmin stations, StationQuery query, TagStore tags, RecordingSettings recording) {
        this.stations = stations;
        this.query = query;
        this.losses = new LossPreviews(stations);
        this.moves = new Moves(link);
        this.tags = tags;
        this.recording = recording;
    }

    /// @throws Refusal `UNKNOWN`; `INVALID` or `REFUSED` with the field, its value and what is expected
    public StationChange.Done change(String name, StationChange change) {
        if (change.changesNothing()) {
            throw Refusal.invalid("No changes specified (expected at least one of: retentionType, retentionValue,"
                    + " idempotencyWindowMillis, dlsPoison, dlsSchemaverse, dlsStation, addTags, removeTags,"
                    + " recording or replicas)");
        }
        List<String> added = tags("addTags", change.addTags());
        List<String> removed = tags("removeTags", change.removeTags());
        String mode = change.recording();
        if (mode != null) {
            RecordingSettings.validate(mode);
        }
        StationsReply.Station before = stations.get(name);
        // Validates the replicas before anything else changes.
        List<StreamMove> planned = changeReplicas(before, change, true);
        if (!change.withReplicas(null).changesNothing()) {
            stations.update(before, change);
        }
        if (Boolean.TRUE.equals(change.dryRun())) {
            LossPreviews.RetentionEffect effect = losses.ofRetention(before, change);
            return StationChange.Done.builder(query.settings(before))
                    .removal(effect.removal())
                    .moves(planned)
                    .loss(effect.loss())
                    .build();
        }
        // Each can be done again: who is told that the metadata is away repeats the whole.
        added.forEach(tag -> tags.attach(TagStore.Kind.STATION, before.name(), tag, Tag.DEFAULT_COLOR));
        removed.forEach(tag -> tags.detach(TagStore.Kind.STATION, before.name(), tag));
        if (mode != null) {
            recording.set(before, mode);
        }
        List<StreamMove> started = changeReplicas(before, change, false);
        return new StationChange.Done(query.settings(stations.get(name)), null, started);
    }

    private List<StreamMove> changeReplicas(StationsReply.Station station, StationChange change, boolean dryRun) {
        Integer replicas = change.replicas();
        return replicas == null ? List.of() : moves.changeReplicas(station.name(), replicas, dryRun);
    }

    private static List<String> tags(String field, @Nullable List<String> given) {
        return given == null
                ? List.of()
                : given.stream().map(name -> tag(field, name)).toList();
    }

    /// The name of a tag as it is kept.
    ///
    /// @throws Refusal `INVALID` naming the field that has it
    public static String tag(String field, String given) {
        String name = given.strip().toLowerCase(Locale.ROOT);
        if (name.isEmpty() || name.length() > TAG_MAX) {
            throw Refusal.invalid(
                    "Invalid tag \"" + name + "\" in " + field + ": must be 1 to " + TAG_MAX + " characters");
        }
        return name;
    }
}
