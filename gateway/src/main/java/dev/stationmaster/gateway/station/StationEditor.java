package dev.stationmaster.gateway.station;

import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.engine.contract.StreamMove;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.StepwiseChange;
import dev.stationmaster.gateway.broker.BrokerLink;
import dev.stationmaster.gateway.contract.StationChange;
import dev.stationmaster.metadata.Tag;
import dev.stationmaster.metadata.TagStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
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
        StepwiseChange steps = new StepwiseChange();
        if (Stream.of(
                        change.retentionType(),
                        change.retentionValue(),
                        change.idempotencyWindowMillis(),
                        change.dlsPoison(),
                        change.dlsSchemaverse(),
                        change.dlsStation())
                .anyMatch(Objects::nonNull)) {
            steps.run("changed the settings", () -> stations.update(before, change));
        } else if (!change.withReplicas(null).changesNothing()) {
            // Changes nothing, but refuses a plain stream and a cluster without a quorum.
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
        added.forEach(tag -> steps.run(
                "added tag " + tag, () -> tags.attach(TagStore.Kind.STATION, before.name(), tag, Tag.DEFAULT_COLOR)));
        removed.forEach(
                tag -> steps.run("removed tag " + tag, () -> tags.detach(TagStore.Kind.STATION, before.name(), tag)));
        if (mode != null) {
            steps.run("set the recording", () -> recording.set(before, mode));
        }
        List<StreamMove> started = new ArrayList<>();
        steps.run("changed the replicas", () -> started.addAll(changeReplicas(before, change, false)));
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
