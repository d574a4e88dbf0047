package dev.stationmaster.gateway.http;

import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/// The characters allowed in query parameters and in string fields of request bodies.
///
/// Names reach NATS subjects, logs and terminals, so they may contain no control character. Other text may contain any
/// but NUL, which PostgreSQL cannot store. Values that are only hashed or compared may contain anything.
public final class FieldText {
    private static final Pattern NAME_FIELD = Pattern.compile("(?i)(name|station|group|schema|user|tag)s?$");
    private static final Set<String> UNRESTRICTED = Set.of("password", "partition_key", "where");
    private static final int SHOWN_FIELD_LENGTH_MAX = 64;

    private FieldText() {}

    /// Why `value` is not allowed in `field`. The message does not repeat the value, which may be a secret.
    public static Optional<String> violation(String field, String value) {
        if (UNRESTRICTED.contains(field)) {
            return Optional.empty();
        }
        int position = 0;
        for (int i = 0; i < value.length(); i = value.offsetByCodePoints(i, 1)) {
            int character = value.codePointAt(i);
            position++;
            if (Character.getType(character) == Character.SURROGATE) {
                return Optional.of(message(field, "unpaired surrogate", character, position));
            }
            if (character == 0 || (Character.isISOControl(character) && isName(field))) {
                return Optional.of(message(field, "control character", character, position));
            }
        }
        return Optional.empty();
    }

    private static boolean isName(String field) {
        return NAME_FIELD.matcher(field).find();
    }

    private static String message(String field, String kind, int character, int position) {
        String shown = field.substring(0, Math.min(field.length(), SHOWN_FIELD_LENGTH_MAX))
                .replaceAll("[^ -~]", "?");
        return String.format(Locale.ROOT, "%s contains the %s U+%04X at position %d", shown, kind, character, position);
    }
}
