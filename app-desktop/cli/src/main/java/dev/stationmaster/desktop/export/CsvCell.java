package dev.stationmaster.desktop.export;

import java.util.regex.Pattern;

/// Writes one field of a CSV file (RFC 4180) so that no spreadsheet evaluates it.
///
/// A value that would start a formula gets a leading apostrophe, unless it is a number. So does one that already has
/// apostrophes there, which keeps the change reversible.
public final class CsvCell {
    /// Spreadsheets skip leading blanks, and East Asian versions accept the full-width forms.
    private static final Pattern FORMULA = Pattern.compile("'*+(?:[\\t\\r\\n]|[\\p{Z}\\p{Cc}\\p{Cf}]*+[=+\\-@＝＋－＠])");

    private static final Pattern NUMBER = Pattern.compile("[+-](?:\\d++(?:\\.\\d++)?|\\.\\d++)(?:[eE][+-]?\\d++)?");
    /// By default, LibreOffice also splits at semicolons and tabs.
    private static final Pattern SEPARATOR = Pattern.compile("[,;\\t\"\\r\\n]");

    private CsvCell() {}

    /// The inverse of [#of] for the text of a cell without its quotes.
    static String valueOf(String text) {
        String value = text.startsWith("'") ? text.substring(1) : text;
        return FORMULA.matcher(value).lookingAt() && !NUMBER.matcher(value).matches() ? value : text;
    }

    public static String of(String value) {
        boolean isFormula =
                FORMULA.matcher(value).lookingAt() && !NUMBER.matcher(value).matches();
        String text = isFormula ? "'" + value : value;
        return SEPARATOR.matcher(text).find() ? '"' + text.replace("\"", "\"\"") + '"' : text;
    }
}
