package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.cluster.ClusterException;
import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.gateway.contract.StationChange;
import dev.stationmaster.gateway.contract.StationView;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// What `station edit` is to change, and how it tells of that.
final class StationEdit {
    @Option(
            names = "--retention",
            paramLabel = "TYPE=VALUE",
            description = "Retention per partition: age=7d, messages=1000 or bytes=10GB.")
    private @Nullable String retention;

    @Option(
            names = "--idempotency-window",
            paramLabel = "DURATION",
            description = "Time window for detecting duplicate message IDs, from 100ms to 24h.")
    private @Nullable String window;

    @Option(
            names = "--dead-letters",
            paramLabel = "KIND",
            description = "Which messages become dead letters: poison (max deliveries reached), schema (rejected by"
                    + " the schema), all or none.")
    private @Nullable String deadLetters;

    @Option(
            names = "--dls-station",
            paramLabel = "NAME",
            converter = QueueArgument.class,
            description = "Also publish dead letters to this station. Use '' to disable.")
    private @Nullable String dlsStation;

    @Option(
            names = "--recording",
            paramLabel = "MODE",
            description =
                    "When deliveries are recorded for traces and the ordering view: always, watched (only while one of"
                            + " them is open) or off.")
    private @Nullable String recording;

    @Option(
            names = "--replicas",
            paramLabel = "1|3|5",
            description = "Number of replicas of each partition. The partitions move in the background.")
    private @Nullable Integer replicas;

    @Option(names = "--add-tag", paramLabel = "TAG", description = "Add a tag. Repeatable.")
    private @Nullable List<String> addTags;

    @Option(names = "--remove-tag", paramLabel = "TAG", description = "Remove a tag. Repeatable.")
    private @Nullable List<String> removeTags;

    StationChange change() {
        Retention kept = Retention.parse(retention);
        if (deadLetters != null && !List.of("poison", "schema", "all", "none").contains(deadLetters)) {
            throw ClusterException.wrongUsage(
                    "Invalid --dead-letters '" + deadLetters + "': expected poison, schema, all or none");
        }
        if (recording != null && !StationChange.RECORDING_MODES.contains(recording)) {
            throw ClusterException.wrongUsage(
                    "Invalid --recording '" + recording + "': expected always, watched or off");
        }
        return new StationChange(
                kept.type(),
                kept.value(),
                window == null ? null : (Long) TypedValues.duration("--idempotency-window", window, ChronoUnit.MILLIS),
                deadLetters == null ? null : (Boolean) List.of("poison", "all").contains(deadLetters),
                deadLetters == null ? null : (Boolean) List.of("schema", "all").contains(deadLetters),
                dlsStation,
                addTags,
                removeTags,
                null,
                recording,
                replicas);
    }

    /// `12 messages, all stored before 2026-03-02 14:02:00`.
    static String words(StationChange.Removal removal) {
        Long before = removal.storedBeforeMillis();
        return (removal.isExact() ? "" : "about ")
                + TypedValues.formatCount(removal.messages(), "message")
                + (before == null || removal.messages() == 0
                        ? ""
                        : ", all stored before " + TypedValues.formatTime(before));
    }

    /// The editable settings, with values in the syntax of the options.
    static List<String> words(StationView.Settings settings) {
        String deadLetters = settings.dlsPoison()
                ? (settings.dlsSchemaverse() ? "all" : "poison")
                : (settings.dlsSchemaverse() ? "schema" : "none");
        return List.of(
                field("Station", StationName.queueLabel(settings.name())),
                field("Retention", Retention.format(settings.retentionType(), settings.retentionValue())),
                field("Idempotency window", TypedValues.formatDuration(settings.idempotencyWindowMillis())),
                field("Dead letters", deadLetters),
                field("Dead letter station", settings.dlsStation()),
                field("Delivery recording", settings.recording() == null ? "<unknown>" : settings.recording()),
                field("Replicas", String.valueOf(settings.replicas())),
                field("Tags", String.join(", ", settings.tags())));
    }

    static String field(String label, String value) {
        return String.format("%-21s%s", label + ":", value.isEmpty() ? "<none>" : value);
    }
}
