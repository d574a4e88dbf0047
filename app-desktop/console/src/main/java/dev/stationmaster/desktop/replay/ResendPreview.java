package dev.stationmaster.desktop.replay;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.i18n.GroupLabel;
import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.gateway.contract.JobRequest;
import dev.stationmaster.gateway.contract.JobView;
import dev.stationmaster.gateway.contract.ResendPlacement;
import java.util.List;
import java.util.stream.Collectors;

/// What a resend would do.
///
/// @param warning what the user should know before sending; `""` for nothing
/// @param needsKey whether a field has to stand for the partition key of some dead letters
/// @param contents the format and the first message of a file; `""` for other sources
record ResendPreview(String text, String warning, boolean needsKey, String contents) {
    ResendPreview(String text, String warning, boolean needsKey) {
        this(text, warning, needsKey, "");
    }

    ResendPreview withContents(String ofFile) {
        return new ResendPreview(text, warning, needsKey, ofFile);
    }

    /// @param note of a replay's dry run, which begins with the verb of its command
    static ResendPreview ofReplay(String note) {
        return new ResendPreview(GroupLabel.inText(note).replaceFirst("^(Replay|Move) ", "Resend "), "", false);
    }

    /// Blocks for a dry run.
    ///
    /// @param home the station of the dead letters; `""` for several
    static ResendPreview ofDeadLetters(ConsoleLink cluster, JobRequest request, String home) {
        JobView plan = cluster.previewResend(request);
        String target = request.toStation();
        if (target == null) {
            return new ResendPreview(t("dead.resend.failed"), "", false);
        }
        String text = readers(cluster, target.equals(JobRequest.HOME) ? home : target) + " " + t("dead.move.text");
        ResendPlacement placement = plan.placement();
        if (placement == null) {
            return new ResendPreview(text, "", false);
        }
        String checked = t(
                placement.checked() < plan.total() ? "dead.place.newest" : "dead.place.all",
                Figures.count(placement.checked()),
                placement.checked());
        String warning = "";
        if (placement.keyUnknown() > 0) {
            warning = t("dead.place.unknown", Figures.count(placement.keyUnknown()), checked);
        } else if (placement.keyMissing() > 0) {
            warning = t("dead.place.missing", Figures.count(placement.keyMissing()), checked);
        }
        return new ResendPreview(
                text + " " + summary(placement, checked), warning, placement.byPartition() < placement.checked());
    }

    private static String readers(ConsoleLink cluster, String station) {
        if (station.isEmpty()) {
            return t("dead.move.readers.home");
        }
        List<String> groups = ReplayChoice.groups(cluster, station);
        return t(
                groups.isEmpty() ? "dead.move.readers.none" : "dead.move.readers",
                StationName.of(station),
                GroupLabel.ofAllConsumers(groups));
    }

    private static String summary(ResendPlacement placement, String checked) {
        if (placement.partitions().isEmpty()) {
            return "";
        }
        String distribution = placement.partitions().entrySet().stream()
                .map(entry -> t("dead.place.partition", Figures.count(entry.getValue()), entry.getKey()))
                .collect(Collectors.joining(", "));
        return t("dead.place.summary", checked, distribution)
                + (placement.byJavaScriptKey() > 0 ? " " + t("dead.place.javascript") : "");
    }
}
