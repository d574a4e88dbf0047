package dev.stationmaster.desktop.feature.deadletters;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.desktop.task.Problem;
import dev.stationmaster.desktop.task.TaskRunner;
import dev.stationmaster.gateway.contract.JobRequest;
import dev.stationmaster.gateway.contract.JobView;
import dev.stationmaster.gateway.contract.ResendPlacement;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import org.jspecify.annotations.Nullable;

/// Previews the partitions that a resend to a station would use, while its target and key are typed.
final class PlacementModel {

    /// @param warning what the user should know before sending; `""` for nothing
    /// @param summary the distribution over the partitions
    /// @param needsKey whether a field has to stand for the partition key of some dead letters
    record Preview(boolean isPending, String warning, String summary, boolean needsKey) {}

    private final Supplier<ConsoleLink> link;
    private final TaskRunner runner;
    private final ReadOnlyObjectWrapper<Preview> preview =
            new ReadOnlyObjectWrapper<>(new Preview(true, "", "", false));
    private @Nullable JobRequest wanted;
    private boolean isRunning;

    PlacementModel(Supplier<ConsoleLink> link, TaskRunner runner) {
        this.link = link;
        this.runner = runner;
    }

    ReadOnlyObjectProperty<Preview> previewProperty() {
        return preview.getReadOnlyProperty();
    }

    /// Runs one dry run at a time; of the requests that arrive meanwhile, only the last is run.
    void preview(JobRequest request) {
        wanted = request;
        Preview last = preview.get();
        preview.set(new Preview(true, last.warning(), last.summary(), last.needsKey()));
        if (isRunning) {
            return;
        }
        isRunning = true;
        ConsoleLink cluster = link.get();
        runner.run(BackgroundTask.quiet("preview a resend", _ -> cluster.previewResend(request))
                .onSuccess(plan -> finish(request, describe(plan)))
                .onFailure(failure -> finish(
                        request, new Preview(false, Problem.of(failure).message(), "", request.keyFrom() != null))));
    }

    private void finish(JobRequest request, Preview result) {
        isRunning = false;
        if (wanted == null || wanted.equals(request)) {
            preview.set(result);
        } else {
            preview(wanted);
        }
    }

    private static Preview describe(JobView plan) {
        ResendPlacement placement = plan.placement();
        if (placement == null) {
            return new Preview(false, "", "", false);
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
        return new Preview(false, warning, summary(placement, checked), placement.byPartition() < placement.checked());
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
