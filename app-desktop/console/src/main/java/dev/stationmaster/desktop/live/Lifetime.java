package dev.stationmaster.desktop.live;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import javafx.beans.Observable;
import javafx.beans.value.ObservableValue;
import javafx.util.Subscription;

/// How long a screen or a dialog is shown. Its subscriptions end with it, so that no model keeps it in memory. The
/// shell creates and ends lifetimes. Confined to the thread of the view models.
public final class Lifetime {
    private final List<Subscription> subscriptions = new ArrayList<>();
    private boolean hasEnded;

    /// Passes the current value, and each later one.
    public <T> void follow(ObservableValue<T> value, Consumer<? super T> told) {
        keep(value.subscribe(told));
    }

    /// Runs at each change of a list, a set or a value.
    public void onChange(Observable observed, Runnable changed) {
        keep(observed.subscribe(changed));
    }

    /// Runs once, when it ends.
    public void onEnd(Runnable action) {
        keep(action::run);
    }

    /// A lifetime that ends with this one at the latest.
    public Lifetime child() {
        Lifetime child = new Lifetime();
        Subscription ending = child::end;
        child.onEnd(() -> subscriptions.remove(ending));
        keep(ending);
        return child;
    }

    /// A task may complete, and subscribe, after its screen was left.
    private void keep(Subscription subscription) {
        if (hasEnded) {
            subscription.unsubscribe();
        } else {
            subscriptions.add(subscription);
        }
    }

    public boolean hasEnded() {
        return hasEnded;
    }

    /// Ends all subscriptions, including those that are taken later.
    public void end() {
        hasEnded = true;
        while (!subscriptions.isEmpty()) {
            subscriptions.removeLast().unsubscribe();
        }
    }
}
