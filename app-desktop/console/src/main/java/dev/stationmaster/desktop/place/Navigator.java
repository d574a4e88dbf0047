package dev.stationmaster.desktop.place;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/// Where we are, the way back, and the way forward again. Confined to the thread of the view models.
public final class Navigator {
    private static final int STEPS_MAX = 50;

    private final ReadOnlyObjectWrapper<Place> place;
    private final Deque<Place> back = new ArrayDeque<>();
    private final Deque<Place> forward = new ArrayDeque<>();
    private Consumer<Place> opener = opened -> {};

    public Navigator(Place first) {
        place = new ReadOnlyObjectWrapper<>(first);
    }

    /// Sets who opens places, and has him open the one of now.
    public void openWith(Consumer<Place> next) {
        opener = next;
        next.accept(place.get());
    }

    public ReadOnlyObjectProperty<Place> placeProperty() {
        return place.getReadOnlyProperty();
    }

    public Place place() {
        return place.get();
    }

    public void go(Place next) {
        if (!next.equals(place.get())) {
            push(back);
            forward.clear();
            open(next);
        }
    }

    /// What is seen has another address by now, as after another question in the same screen. Nothing is opened.
    public void refine(Place now) {
        place.set(now);
    }

    /// Goes back one step; does nothing at the first place.
    public void back() {
        if (!back.isEmpty()) {
            push(forward);
            open(back.pop());
        }
    }

    /// Takes back a step back.
    public void forward() {
        if (!forward.isEmpty()) {
            push(back);
            open(forward.pop());
        }
    }

    private void push(Deque<Place> steps) {
        steps.push(place.get());
        if (steps.size() > STEPS_MAX) {
            steps.removeLast();
        }
    }

    private void open(Place next) {
        place.set(next);
        opener.accept(next);
    }
}
