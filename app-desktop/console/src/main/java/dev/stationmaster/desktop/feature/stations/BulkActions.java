package dev.stationmaster.desktop.feature.stations;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.action.Action;
import dev.stationmaster.desktop.action.Deed;
import dev.stationmaster.desktop.feature.stations.StationBatchModel.Outcome;
import dev.stationmaster.desktop.feature.stations.StationBatchModel.Status;
import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.gateway.contract.MessageLoss;
import dev.stationmaster.gateway.contract.StationChange;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Purges, deletes, tags and edits several stations: previews the loss, asks, runs and reports.
final class BulkActions {
    /// @param options of the equivalent command
    /// @param request does it to one station
    private record Operation(
            Action action, List<String> stations, List<String> options, BiConsumer<ConsoleLink, String> request) {}

    private final Desk desk;
    private final StationsModel model;
    private final BulkDialogs dialogs;

    BulkActions(Desk desk, StationsModel model) {
        this.desk = desk;
        this.model = model;
        this.dialogs = new BulkDialogs(desk);
    }

    Deed purge(List<String> stations) {
        Operation purge = new Operation(Action.STATIONS_PURGE, stations, List.of(), ConsoleLink::purgeStation);
        return deed(
                purge.action(),
                stations,
                () -> preview(purge, ConsoleLink::previewPurge, loss -> confirm(purge, loss)));
    }

    Deed remove(List<String> stations) {
        Operation remove = new Operation(Action.STATIONS_REMOVE, stations, List.of(), ConsoleLink::removeStation);
        return deed(
                remove.action(),
                stations,
                () -> preview(remove, ConsoleLink::previewStationRemoval, loss -> confirm(remove, loss)));
    }

    Deed edit(List<String> stations) {
        return deed(Action.STATIONS_EDIT, stations, () -> open(Action.STATIONS_EDIT, stations, new BulkEditForm()));
    }

    /// @param tags those that the stations have now
    Deed tag(List<String> stations, List<String> tags) {
        return deed(Action.STATIONS_TAG, stations, () -> open(Action.STATIONS_TAG, stations, new TagForm(tags)));
    }

    private void open(Action action, List<String> stations, ChangeForm form) {
        ChangeFormDialog.open(
                desk,
                action.text(".ask", stations.size()),
                stations,
                form,
                options -> command(action, options, stations),
                edit -> change(action, stations, edit));
    }

    private void change(Action action, List<String> stations, ChangeForm.Edit edit) {
        StationChange change = edit.change();
        BiConsumer<ConsoleLink, String> request = (link, station) -> link.changeStation(station, change);
        Operation operation = new Operation(action, stations, edit.options(), request);
        if (change.retentionValue() == null) {
            confirmIfRemote(operation);
            return;
        }
        preview(
                operation,
                (link, station) -> lossOf(station, link.changeStation(station, change.tried(true))),
                loss -> {
                    if (loss.isNothing()) {
                        confirmIfRemote(operation);
                    } else {
                        List<String> options = Stream.concat(edit.options().stream(), Stream.of("--yes"))
                                .toList();
                        confirm(new Operation(action, stations, options, request), loss);
                    }
                });
    }

    /// A gateway of an earlier release reports only the number of messages.
    private static MessageLoss lossOf(String station, StationChange.Done dryRun) {
        MessageLoss loss = dryRun.loss();
        StationChange.Removal removal = dryRun.removal();
        if (loss != null) {
            return loss;
        }
        if (removal == null) {
            throw new IllegalStateException(t("bulk.loss.unreported"));
        }
        return new MessageLoss(station, removal.messages(), removal.isExact(), 0, 0L, List.of(), 0);
    }

    private void preview(
            Operation operation, BiFunction<ConsoleLink, String, MessageLoss> request, Consumer<BulkLoss> onLoaded) {
        ConsoleLink link = desk.session().link();
        StationBatchModel<MessageLoss> batch =
                new StationBatchModel<>(desk.runner(), operation.stations(), station -> request.apply(link, station));
        dialogs.run(t("loss.loading"), batch, previews -> {
            if (!batch.isCanceled()) {
                onLoaded.accept(new BulkLoss(previews));
            }
        });
    }

    private void confirm(Operation operation, BulkLoss loss) {
        Action action = operation.action();
        int count = operation.stations().size();
        dialogs.confirm(
                action.text(".ask", count),
                action.text(".text"),
                loss,
                command(action, operation.options(), operation.stations()),
                action.text(".verb", count),
                () -> run(operation));
    }

    private void confirmIfRemote(Operation operation) {
        desk.dialogs()
                .confirmHostIfRemote(
                        operation.action().text(".ask", operation.stations().size()),
                        t("bulk.changes", String.join(" ", operation.options())),
                        t("change.act"),
                        () -> run(operation));
    }

    private void run(Operation operation) {
        ConsoleLink link = desk.session().link();
        StationBatchModel<String> batch = new StationBatchModel<>(desk.runner(), operation.stations(), station -> {
            operation.request().accept(link, station);
            return station;
        });
        dialogs.run(operation.action().text(".running"), batch, outcomes -> {
            model.refresh();
            report(operation, outcomes);
        });
    }

    private void report(Operation operation, List<Outcome<String>> outcomes) {
        Action action = operation.action();
        List<String> remaining = outcomes.stream()
                .filter(outcome -> outcome.status() != Status.DONE)
                .map(Outcome::station)
                .toList();
        if (remaining.isEmpty()) {
            desk.notices().done(action.text(".done", outcomes.size()));
            return;
        }
        String title = action.text(".partial", outcomes.size() - remaining.size(), outcomes.size());
        Runnable show = () -> dialogs.report(title, outcomes, command(action, operation.options(), remaining));
        if (desk.dialogs().open()) {
            desk.notices().calling(title, t("bulk.report.show"), show);
        } else {
            show.run();
        }
    }

    private String command(Action action, List<String> options, List<String> stations) {
        return action.command(arguments(options, stations), desk.session().commandOptions());
    }

    private static Deed deed(Action action, List<String> stations, Runnable run) {
        return Deed.of(action, arguments(List.of(), stations), run);
    }

    /// A name may begin with dashes.
    private static List<String> arguments(List<String> options, List<String> stations) {
        return Stream.of(options, List.of("--"), stations).flatMap(List::stream).toList();
    }
}
