package dev.stationmaster.engine.contract.filter;

import java.text.Normalizer;
import java.util.Locale;

/// The forms in which filters compare text, so that texts that look the same are equal.
final class UnicodeText {
    /// Normalization takes quadratic time in a run of combining marks. No language needs more (Unicode Annex 15).
    private static final int MARKS_MAX = 30;

    private UnicodeText() {}

    /// NFC, with every kind of space as a plain one.
    static String normalize(String text) {
        if (isAscii(text)) {
            return text;
        }
        StringBuilder spaced = new StringBuilder(text.length());
        int marks = 0;
        for (int i = 0; i < text.length(); ) {
            int character = text.codePointAt(i);
            i += Character.charCount(character);
            marks = isMark(character) ? marks + 1 : 0;
            if (marks > MARKS_MAX) {
                return text;
            }
            spaced.appendCodePoint(Character.getType(character) == Character.SPACE_SEPARATOR ? ' ' : character);
        }
        return Normalizer.normalize(spaced, Normalizer.Form.NFC);
    }

    /// Normalized and case-folded (`ß` is `ss`, `ς` is `σ`, `İ` is `i`), with curly quotes as straight ones.
    static String fold(String text) {
        if (isAscii(text)) {
            return text.toLowerCase(Locale.ROOT);
        }
        StringBuilder folded = new StringBuilder(text.length());
        normalize(text).codePoints().forEach(character -> appendFolded(Character.toLowerCase(character), folded));
        return folded.toString();
    }

    private static void appendFolded(int lower, StringBuilder folded) {
        int upper = Character.toUpperCase(lower);
        if (lower == '‘' || lower == '’') {
            folded.append('\'');
        } else if (lower == '“' || lower == '”' || lower == '„') {
            folded.append('"');
        } else if (upper == lower && Character.isLowerCase(lower)) {
            // Its upper case may be several characters.
            folded.append(Character.toString(lower).toUpperCase(Locale.ROOT).toLowerCase(Locale.ROOT));
        } else {
            folded.appendCodePoint(Character.toLowerCase(upper));
        }
    }

    /// Includes the no-break spaces, which [Character#isWhitespace] does not.
    static boolean isSpace(int character) {
        return Character.isWhitespace(character) || Character.isSpaceChar(character);
    }

    static boolean isMark(int character) {
        int type = Character.getType(character);
        return type == Character.NON_SPACING_MARK || type == Character.COMBINING_SPACING_MARK;
    }

    private static boolean isAscii(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) > 0x7f) {
                return false;
            }
        }
        return true;
    }
}
