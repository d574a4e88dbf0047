package dev.stationmaster.desktop.feature.groups;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.live.ViewState;
import dev.stationmaster.desktop.preview.PreviewLink;
import dev.stationmaster.desktop.task.DirectTaskRunner;
import dev.stationmaster.gateway.contract.GroupsView;
import java.time.Clock;
import java.util.List;
import org.junit.jupiter.api.Test;

class GroupsModelTest {
    @Test
    void aSilentPartitionIsNotAnEmptyList() {
        PreviewLink link = new PreviewLink();
        link.groups = new GroupsView(List.of(), 0, 0, 0, 0, 0, List.of("hello"));
        GroupsModel model = new GroupsModel(() -> link, new DirectTaskRunner(), Clock.systemUTC());
        model.refresh();
        assertThat(model.state()).isInstanceOf(ViewState.Partial.class);
    }

    @Test
    void theFilterFindsNamesWithCapitalsAndKeepsTheirCase() {
        PreviewLink link = new PreviewLink();
        GroupsModel model = new GroupsModel(() -> link, new DirectTaskRunner(), Clock.systemUTC());
        model.filterProperty().set("EVENTS");
        assertThat(model.rows(link.groups()))
                .extracting(GroupsView.Row::station)
                .containsExactly("stream:EVENTS");
    }
}
