package dev.stationmaster.gateway.mend;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import dev.stationmaster.gateway.contract.PayloadEdit.ReplaceText;

/// Replaces what an expression matches, within bounds: one match takes no longer than the text is, yet each of many can
/// look at all of the rest.
final class TextReplacement {
    /// Steps of the expression's machine; some seconds on a slow computer.
    private static final long STEPS_MAX = 1_000_000_000;

    private static final int SIGNS_MAX = 32_000_000;

    private TextReplacement() {}

    /// @throws ImpossibleException when it would take too long or get too large
    static String apply(ReplaceText edit, String text) {
        Pattern pattern = Pattern.compile(edit.regex());
        Matcher matcher = pattern.matcher(new Metered(text, STEPS_MAX / pattern.programSize()));
        String replacement = edit.replacement();
        long groups = replacement.chars().filter(sign -> sign == '$').count();
        long added = 0;
        StringBuilder changed = new StringBuilder();
        while (matcher.find()) {
            added += replacement.length() + groups * (matcher.end() - matcher.start());
            if (added > SIGNS_MAX) {
                throw new ImpossibleException(edit + " would insert more than 32,000,000 characters");
            }
            matcher.appendReplacement(changed, replacement);
        }
        return matcher.appendTail(changed).toString();
    }

    /// Counts how often its signs are read.
    private static final class Metered implements CharSequence {
        private final String text;
        private long left;

        Metered(String text, long readsMax) {
            this.text = text;
            this.left = readsMax;
        }

        @Override
        public char charAt(int index) {
            if (--left < 0) {
                throw new ImpossibleException("the regular expression is too slow on this payload; simplify it");
            }
            return text.charAt(index);
        }

        @Override
        public int length() {
            return text.length();
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return text.substring(start, end);
        }

        @Override
        public String toString() {
            return text;
        }
    }
}
