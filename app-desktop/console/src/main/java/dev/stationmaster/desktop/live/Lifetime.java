package dev.stationmaster.desktop.live;

import java.util.function.Consumer;
import javafx.beans.Observable;
import javafx.beans.value.ObservableValue;
import javafx.util.Subscription;

/// How long a screen is seen. Every subscription that it takes ends with it, so that nothing goes on for a screen that
/// nobody looks at. Confined to the thread of the view models.
public final class Lifetime {
    private Subscription subscriptions = Subscription.EMPTY;

    /// Tells the value of now, and each later one.
    public <T> void follow(ObservableValue<T> value, Consumer<? super T> told) {
        keep(value.subscribe(told));
    }

    /// Runs at each change of a list, a set or a value.
    public void onChange(Observable observed, Runnable changed) {
        keep(observed.subscribe(changed));
    }

    private void keep(Subscription subscription) {
        subscriptions = subscriptions.and(subscription);
    }

    public void end() {
        subscriptions.unsubscribe();
        subscriptions = Subscription.EMPTY;
    }
}
