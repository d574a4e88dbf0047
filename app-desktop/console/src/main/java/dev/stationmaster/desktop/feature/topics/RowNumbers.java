package dev.stationmaster.desktop.feature.topics;

import java.util.Collections;
import java.util.Objects;
import javafx.collections.ObservableListBase;

/// The numbers from 0 as the items of a table, without storing them.
final class RowNumbers extends ObservableListBase<Integer> {
    private int size;

    @Override
    public Integer get(int index) {
        return Objects.checkIndex(index, size);
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public int indexOf(Object item) {
        return item instanceof Integer number && number < size ? number : -1;
    }

    void resize(int next) {
        int before = size;
        if (next == before) {
            return;
        }
        size = next;
        beginChange();
        if (next > before) {
            nextAdd(before, next);
        } else {
            // The table needs only how many were removed.
            nextRemove(next, Collections.nCopies(before - next, next));
        }
        endChange();
    }
}
