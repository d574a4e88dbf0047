package dev.stationmaster.desktop.feature.station;

import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import org.jspecify.annotations.Nullable;

/// The messages that the user has marked, to do something to all of them. Confined to the thread of the view models.
final class Marks {
    private final ReadOnlyObjectWrapper<Set<MessagesModel.Key>> marked = new ReadOnlyObjectWrapper<>(Set.of());
    private MessagesModel.@Nullable Key last;

    /// In the order in which they were marked.
    ReadOnlyObjectProperty<Set<MessagesModel.Key>> markedProperty() {
        return marked.getReadOnlyProperty();
    }

    boolean has(MessagesModel.Key message) {
        return marked.get().contains(message);
    }

    void toggle(MessagesModel.Key message) {
        Set<MessagesModel.Key> next = new LinkedHashSet<>(marked.get());
        if (!next.remove(message)) {
            next.add(message);
        }
        set(next, message);
    }

    /// Marks all from the one marked last to this one; without that, this one alone.
    ///
    /// @param rows as the user sees them
    void extendTo(MessagesModel.Key message, List<MessagesModel.Key> rows) {
        int to = rows.indexOf(message);
        int from = last == null ? -1 : rows.indexOf(last);
        if (to < 0) {
            return;
        }
        Set<MessagesModel.Key> next = new LinkedHashSet<>(marked.get());
        next.addAll(from < 0 ? List.of(message) : rows.subList(Math.min(from, to), Math.max(from, to) + 1));
        set(next, message);
    }

    void clear() {
        if (!marked.get().isEmpty()) {
            marked.set(Set.of());
        }
        last = null;
    }

    private void set(Set<MessagesModel.Key> next, MessagesModel.Key message) {
        last = message;
        marked.set(Collections.unmodifiableSet(next));
    }
}
