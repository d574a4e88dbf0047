package dev.stationmaster.desktop.control;

import java.util.List;
import javafx.event.Event;
import javafx.event.EventType;

/// Fired by a table whose rows are to be copied or saved. The shell handles it.
public final class TableExportEvent extends Event {
    public static final EventType<TableExportEvent> COPY = new EventType<>(Event.ANY, "TABLE_COPY");
    public static final EventType<TableExportEvent> SAVE = new EventType<>(Event.ANY, "TABLE_SAVE");

    private final String tableId;
    private final transient List<List<String>> lines;

    TableExportEvent(EventType<TableExportEvent> type, String tableId, List<List<String>> lines) {
        super(type);
        this.tableId = tableId;
        this.lines = lines;
    }

    public String tableId() {
        return tableId;
    }

    /// The headings, then the rows.
    public List<List<String>> lines() {
        return lines;
    }
}
