package dev.stationmaster.desktop.feature.stations;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.action.Action;
import dev.stationmaster.desktop.action.Deed;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.i18n.LossText;
import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.gateway.contract.StationView;
import dev.stationmaster.gateway.contract.StationsView.Row;
import dev.stationmaster.gateway.contract.UnreadExpiry;
import java.util.List;
import java.util.function.ToLongFunction;

/// What can be done to a station that is there, wherever it is seen.
public final class StationDeeds {
    private final Desk desk;
    private final StationsModel model;

    public StationDeeds(Desk desk, StationsModel model) {
        this.desk = desk;
        this.model = model;
    }

    /// For the palette, on any screen.
    public List<Deed> all(Row row) {
        return List.of(edit(row.name()), purge(row), remove(row));
    }

    /// Opens the dialog that changes it.
    public Deed edit(String name) {
        return edit(name, StationView.Settings::retentionValue);
    }

    /// Opens the same dialog with a longer retention filled in.
    public Deed keepLonger(String name) {
        return edit(name, now -> UnreadExpiry.longerRetention(now.retentionType(), now.retentionValue()));
    }

    private Deed edit(String name, ToLongFunction<StationView.Settings> retentionValue) {
        if (StationName.isStream(name)) {
            return ChangeStream.action(desk, model, name);
        }
        Runnable open = () -> model.settings(
                name,
                settings -> ChangeStation.open(
                        desk,
                        model,
                        settings,
                        retentionValue.applyAsLong(settings),
                        done -> desk.notices()
                                .done(
                                        done.moves().isEmpty()
                                                ? t("stations.changed", StationName.queueLabel(name))
                                                : t(
                                                        "stations.changed.moving",
                                                        name,
                                                        done.moves().size()))),
                desk.notices()::failed);
        return Deed.of(Action.STATION_EDIT, List.of(name), open);
    }

    Deed purge(Row row) {
        String consequence = Action.STATION_PURGE.text(".text", Figures.bytes(row.bytes()));
        Runnable purge = () -> model.purge(
                row.name(),
                () -> desk.notices().done(t("stations.purged", StationName.queueLabel(row.name()))),
                desk.notices()::failed);
        return Deed.of(Action.STATION_PURGE, List.of(row.name()), purge)
                .saying(consequence)
                .previewing(link -> LossText.lines(link.previewPurge(row.name())));
    }

    Deed remove(Row row) {
        String consequence = Action.STATION_REMOVE.text(
                ".text",
                Figures.bytes(row.bytes()),
                row.groups() == null ? Figures.UNKNOWN : String.valueOf(row.groups()));
        Runnable remove = () -> model.remove(
                row.name(),
                () -> desk.notices().done(t("stations.removed", StationName.queueLabel(row.name()))),
                desk.notices()::failed);
        return Deed.of(Action.STATION_REMOVE, List.of(row.name()), remove)
                .saying(consequence)
                .previewing(link -> LossText.lines(link.previewStationRemoval(row.name())));
    }
}
