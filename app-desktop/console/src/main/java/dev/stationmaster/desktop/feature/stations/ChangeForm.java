package dev.stationmaster.desktop.feature.stations;

import dev.stationmaster.engine.input.InvalidInputException;
import dev.stationmaster.gateway.contract.StationChange;
import java.util.List;
import javafx.beans.Observable;
import javafx.scene.Node;

/// Fields that describe one change to several stations.
interface ChangeForm {
    /// @param options the same change as options of `station edit`
    record Edit(StationChange change, List<String> options) {}

    Node node();

    Node firstField();

    /// All that [#edit] depends on.
    List<Observable> observed();

    /// Has only what the user has entered.
    ///
    /// @throws InvalidInputException with a message for the user
    Edit edit();
}
