package dev.stationmaster.desktop.shell;

import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.gateway.contract.EventKind;
import dev.stationmaster.gateway.contract.EventView;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import javafx.collections.ListChangeListener;
import javafx.collections.ObservableList;

/// Calls the user to new dead letters while he works in another window. The cluster speaks of each station once a
/// minute at most, and so does this. Owned by the FX thread.
public final class DeadLetterCalls {
    private final BooleanSupplier isInFront;
    private final BiConsumer<String, String> call;
    /// Number of the newest event that was seen; 0 until the cluster has told what was before.
    private long newest;

    /// @param call gets a sentence and the station that it is about
    public DeadLetterCalls(BooleanSupplier isInFront, BiConsumer<String, String> call) {
        this.isInFront = isInFront;
        this.call = call;
    }

    /// @param events the newest first; none while no cluster is connected
    public void follow(ObservableList<EventView> events) {
        events.addListener((ListChangeListener<EventView>) change -> look(events));
    }

    private void look(List<EventView> events) {
        long before = newest;
        newest = events.isEmpty() ? 0 : events.getFirst().number();
        if (before == 0 || isInFront.getAsBoolean()) {
            return;
        }
        events.stream()
                .takeWhile(event -> event.number() > before)
                .filter(event ->
                        event.kind() == EventKind.DEAD_LETTERS && event.about().station() != null)
                .forEach(event -> call.accept(
                        StationName.textOf(event), String.valueOf(event.about().station())));
    }
}
