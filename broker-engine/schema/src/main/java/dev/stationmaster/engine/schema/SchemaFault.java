package dev.stationmaster.engine.schema;

/// A text is no schema of its kind. The message says what is wrong, in words for who wrote it and without the place.
public final class SchemaFault extends Exception {
    private static final long serialVersionUID = 1;

    private final int line;
    private final int column;
    private final String field;

    /// @param line from 1; 0 when it has no place
    /// @param column from 1; 0 when only the line is known
    /// @param field the name or path of what is at fault, `""` where there is none
    public SchemaFault(String text, int line, int column, String field) {
        super(text);
        this.line = line;
        this.column = column;
        this.field = field;
    }

    public int line() {
        return line;
    }

    public int column() {
        return column;
    }

    public String field() {
        return field;
    }
}
