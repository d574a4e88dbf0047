package dev.stationmaster.desktop.live;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import org.junit.jupiter.api.Test;

class LifetimeTest {
    private final Lifetime life = new Lifetime();
    private final StringProperty value = new SimpleStringProperty("a");
    private final List<String> seen = new ArrayList<>();

    @Test
    void aSubscriptionTakenAfterTheEndGetsOnlyTheCurrentValue() {
        life.end();
        life.follow(value, seen::add);
        value.set("b");

        assertThat(seen).containsExactly("a");
    }

    @Test
    void aChildEndsWithItsParentButNotTheReverse() {
        Lifetime first = life.child();
        life.child().follow(value, seen::add);

        first.end();
        value.set("b");
        life.end();
        value.set("c");

        assertThat(seen).containsExactly("a", "b");
    }

    @Test
    void manySubscriptionsEndWithoutRecursion() {
        for (int i = 0; i < 100_000; i++) {
            life.onEnd(() -> seen.add("ended"));
        }
        life.end();
        life.end();

        assertThat(seen).hasSize(100_000);
    }
}
