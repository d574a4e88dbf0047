package dev.stationmaster.desktop.i18n;

import static dev.stationmaster.desktop.i18n.Texts.t;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Shortens the cause of dead letters for lists.
public final class CauseText {
    /// What the SDKs and the gateway put before every schema violation. In a narrow column it would hide the violation.
    private static final Pattern SCHEMA_PREFIX =
            Pattern.compile("Schema validation has failed:\\s*|Message rejected by version \\S+ of schema \\S+: ");

    private CauseText() {}

    public static String of(String cause) {
        Matcher prefix = SCHEMA_PREFIX.matcher(cause);
        return prefix.lookingAt() ? t("dead.cause.schema", cause.substring(prefix.end())) : cause;
    }
}
