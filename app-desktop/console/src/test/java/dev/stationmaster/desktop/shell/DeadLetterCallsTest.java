package dev.stationmaster.desktop.shell;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.gateway.contract.EventKind;
import dev.stationmaster.gateway.contract.EventView;
import java.util.ArrayList;
import java.util.List;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;
import org.junit.jupiter.api.Test;

class DeadLetterCallsTest {
    private final ObservableList<EventView> events = FXCollections.observableArrayList();
    private final List<String> called = new ArrayList<>();
    private boolean isInFront;

    private static EventView event(long number, EventKind kind) {
        return new EventView(number, number, kind, "text " + number, EventView.About.station("orders"), null);
    }

    private void follow() {
        new DeadLetterCalls(() -> isInFront, (text, station) -> called.add(station + ": " + text)).follow(events);
    }

    @Test
    void callsToWhatIsNewWhileTheWindowIsNotInFront() {
        follow();
        events.setAll(event(3, EventKind.DEAD_LETTERS), event(2, EventKind.NODE_UP));
        assertThat(called).as("what was before the console").isEmpty();
        events.add(0, event(4, EventKind.DEAD_LETTERS));
        events.addAll(0, List.of(event(6, EventKind.DEAD_LETTERS), event(5, EventKind.NODE_DOWN)));
        assertThat(called).containsExactly("orders: text 4", "orders: text 6");
        isInFront = true;
        events.add(0, event(7, EventKind.DEAD_LETTERS));
        isInFront = false;
        events.add(0, event(8, EventKind.NODE_DOWN));
        assertThat(called).hasSize(2);
    }

    @Test
    void theEventsOfAnotherClusterAreNoNews() {
        follow();
        events.setAll(event(3, EventKind.NODE_UP));
        events.clear();
        events.setAll(event(9, EventKind.DEAD_LETTERS));
        assertThat(called).isEmpty();
    }
}
