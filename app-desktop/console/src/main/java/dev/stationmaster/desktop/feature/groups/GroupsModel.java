package dev.stationmaster.desktop.feature.groups;

import dev.stationmaster.desktop.i18n.GroupLabel;
import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.live.LiveModel;
import dev.stationmaster.desktop.live.ViewState;
import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.desktop.task.TaskRunner;
import dev.stationmaster.desktop.theme.Palette;
import dev.stationmaster.gateway.contract.GroupsView;
import dev.stationmaster.gateway.contract.GroupsView.Row;
import java.time.Clock;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import org.jspecify.annotations.Nullable;

/// All consumer groups, the worst first, filtered as the user asked.
public final class GroupsModel extends LiveModel<GroupsView> {
    private final Supplier<ConsoleLink> link;
    private final StringProperty filter = new SimpleStringProperty(this, "filter", "");

    public GroupsModel(Supplier<ConsoleLink> link, TaskRunner runner, Clock clock) {
        super(runner, clock);
        this.link = link;
        filter.subscribe(typed -> republish());
    }

    /// Parts of the names of groups and stations.
    public StringProperty filterProperty() {
        return filter;
    }

    /// The rows to show, in order.
    public List<Row> rows(GroupsView view) {
        String[] fragments = filter.get().strip().toLowerCase(Locale.ROOT).split("\\s+");
        return view.groups().stream()
                .filter(row -> List.of(fragments).stream()
                        .allMatch(fragment -> (row.group() + " " + GroupLabel.of(row.group()) + " " + row.station()
                                        + " " + StationName.of(row.station()))
                                .toLowerCase(Locale.ROOT)
                                .contains(fragment)))
                .toList();
    }

    /// The token of a group's colour: by its place among the groups of its station, as in every other picture.
    public static String colour(GroupsView view, Row row) {
        List<String> names = view.groups().stream()
                .filter(other -> other.station().equals(row.station()))
                .map(Row::group)
                .sorted()
                .toList();
        return Palette.groupToken(names.indexOf(row.group()));
    }

    @Override
    protected BackgroundTask.Work<GroupsView> request() {
        ConsoleLink cluster = link.get();
        return progress -> cluster.groups();
    }

    @Override
    protected ViewState.@Nullable Reason emptiness(GroupsView view) {
        if (view.groups().isEmpty()) {
            // A partition that did not respond may have groups.
            return view.missing().isEmpty() ? ViewState.Reason.NONE_EXIST : null;
        }
        return rows(view).isEmpty() ? ViewState.Reason.NONE_MATCH : null;
    }

    @Override
    protected List<String> missing(GroupsView view) {
        return view.missing();
    }
}
