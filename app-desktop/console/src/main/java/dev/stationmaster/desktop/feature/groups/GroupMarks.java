package dev.stationmaster.desktop.feature.groups;

import dev.stationmaster.gateway.contract.EventKind;
import java.util.EnumSet;
import java.util.Set;
import javafx.scene.layout.Region;

/// The marks that all pictures of consumer groups share.
final class GroupMarks {
    /// Events that change how far groups are behind, whichever group they name.
    static final Set<EventKind> MOVERS = EnumSet.of(
            EventKind.LEADER, EventKind.NODE_DOWN, EventKind.NODE_UP, EventKind.QUORUM_LOST, EventKind.QUORUM_BACK);

    private GroupMarks() {}

    /// The bar in the colour of a group.
    ///
    /// @param colour its token
    static Region colour(String colour) {
        Region bar = new Region();
        bar.setMinSize(4, 16);
        bar.setMaxSize(4, 16);
        bar.setStyle("-fx-background-color: -sm-" + colour + "; -fx-background-radius: 2;");
        return bar;
    }
}
