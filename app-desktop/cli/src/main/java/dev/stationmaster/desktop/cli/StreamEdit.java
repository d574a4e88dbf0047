package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.cluster.ClusterException;
import dev.stationmaster.desktop.i18n.LossText;
import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.desktop.link.ApiClient;
import dev.stationmaster.desktop.link.LinkException;
import dev.stationmaster.gateway.api.StationEndpoints;
import dev.stationmaster.gateway.contract.MessageLoss;
import dev.stationmaster.gateway.contract.StationChange;
import dev.stationmaster.gateway.contract.StreamChange;
import dev.stationmaster.gateway.contract.StreamLimits;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ObjectNode;

/// The options of `station edit` for a NATS stream, bucket or object store.
final class StreamEdit {
    @Option(
            names = "--max-age",
            paramLabel = "DURATION",
            description = "For stream:NAME: maximum age of a message, the TTL of a bucket; 0 for no limit.")
    private @Nullable String maxAge;

    @Option(
            names = "--max-bytes",
            paramLabel = "SIZE",
            description = "For stream:NAME: maximum total size; 0 for no limit.")
    private @Nullable String maxBytes;

    @Option(
            names = "--max-messages",
            paramLabel = "N",
            description = "For stream:NAME: maximum number of messages; 0 for no limit.")
    private @Nullable Long maxMessages;

    @Option(
            names = "--max-per-subject",
            paramLabel = "N",
            description =
                    "For stream:NAME: maximum number of messages per subject, the history of a bucket; 0 for no limit.")
    private @Nullable Long maxPerSubject;

    @Option(
            names = "--max-message-size",
            paramLabel = "SIZE",
            description = "For stream:NAME: maximum size of a new message or value; 0 for no limit.")
    private @Nullable String maxMessageSize;

    boolean hasLimits() {
        return !change(null).changesNothing();
    }

    private StreamChange change(@Nullable Integer replicas) {
        Long ageMillis = maxAge == null
                ? null
                : (Long) (isZero(maxAge) ? 0 : TypedValues.duration("--max-age", maxAge, ChronoUnit.MILLIS));
        return new StreamChange(
                ageMillis,
                bytes("--max-bytes", maxBytes),
                maxMessages,
                maxPerSubject,
                bytes("--max-message-size", maxMessageSize),
                replicas,
                null);
    }

    private static @Nullable Long bytes(String option, @Nullable String text) {
        return text == null ? null : (Long) (isZero(text) ? 0 : TypedValues.bytes(option, text));
    }

    private static boolean isZero(String text) {
        return text.strip().equals("0");
    }

    /// @param others the options that stations have too
    void run(Remote remote, String name, StationChange others, boolean yes, boolean dryRun) {
        if (!StationName.isStream(name)) {
            throw ClusterException.wrongUsage(
                    "The --max-* options apply to stream:NAME, not to station " + name + "; use --retention");
        }
        if (!others.withReplicas(null).changesNothing()) {
            throw ClusterException.wrongUsage("The --max-* options can be combined only with --replicas");
        }
        StreamChange change = change(others.replicas());
        try (ApiClient api = remote.connect()) {
            if (dryRun || !yes) {
                StreamChange.Done preview =
                        api.send(StationEndpoints.UPDATE_LIMITS.call(name).body(change.asDryRun()));
                MessageLoss loss = Objects.requireNonNull(preview.loss());
                List<String> lines = new ArrayList<>(LossText.ofLimits(loss));
                if (dryRun) {
                    lines.addAll(0, describe(preview.limits()));
                    lines.addAll(MovesCommand.table(preview.moves()));
                    lines.add("Dry run: nothing was changed.");
                    remote.report(preview, lines);
                    return;
                }
                if (loss.deleted() > 0) {
                    remote.confirmation().require(String.join(" ", lines));
                }
            }
            StreamChange.Done done =
                    api.send(StationEndpoints.UPDATE_LIMITS.call(name).body(change));
            List<String> lines = new ArrayList<>(describe(done.limits()));
            if (!done.moves().isEmpty()) {
                lines.add(MovesCommand.started(done.moves(), remote));
            }
            remote.report(done, lines);
        }
    }

    /// Adds the limits to what `station edit` prints without options, unless the gateway is of an earlier release.
    static void addLimits(ApiClient api, String name, ObjectNode json, List<String> lines) {
        try {
            StreamLimits limits = api.send(StationEndpoints.GET_LIMITS.call(name));
            json.set("limits", CommandLineMain.JSON.valueToTree(limits));
            lines.addAll(limitLines(limits));
        } catch (LinkException e) {
            json.putNull("limits");
            lines.add(StationEdit.field("Limits", "<unknown> " + e.problem().message()));
        }
    }

    private static List<String> describe(StreamLimits limits) {
        List<String> lines = new ArrayList<>(List.of(StationEdit.field("Stream", limits.name())));
        lines.addAll(limitLines(limits));
        lines.add(StationEdit.field("Duplicate window", TypedValues.formatDuration(limits.duplicateWindowMillis())));
        lines.add(StationEdit.field("Replicas", String.valueOf(limits.replicas())));
        return lines;
    }

    private static List<String> limitLines(StreamLimits limits) {
        return List.of(
                limit("Max age", limits.maxAgeMillis(), TypedValues::formatDuration),
                limit("Max bytes", limits.maxBytes(), TypedValues::formatSize),
                limit("Max messages", limits.maxMessages(), Long::toString),
                limit("Max per subject", limits.maxMessagesPerSubject(), Long::toString),
                limit("Max message size", limits.maxMessageBytes(), TypedValues::formatSize));
    }

    private static String limit(String label, long value, LongFunction<String> format) {
        return StationEdit.field(label, value == 0 ? "" : format.apply(value));
    }
}
