package dev.stationmaster.desktop.i18n;

import java.text.MessageFormat;
import java.util.Locale;
import java.util.Map;
import java.util.ResourceBundle;
import java.util.concurrent.ConcurrentHashMap;

/// Every text of the console, by key, from the bundle of the user's language.
public final class Texts {
    private static final ResourceBundle BUNDLE =
            ResourceBundle.getBundle("dev.stationmaster.desktop.i18n.texts", Locale.getDefault());
    /// By key; each is used under its own lock.
    private static final Map<String, MessageFormat> FORMATS = new ConcurrentHashMap<>();

    private Texts() {}

    /// The text of a key, with its arguments put in; plurals are choices inside the pattern.
    public static String t(String key, Object... arguments) {
        String pattern = BUNDLE.getString(key);
        boolean isPlain = arguments.length == 0 && pattern.indexOf('\'') < 0;
        if (isPlain) {
            return pattern;
        }
        // Not the user's locale: it may print 1000 as "1.000", which no field reads back.
        MessageFormat format = FORMATS.computeIfAbsent(key, _ -> new MessageFormat(pattern, Locale.ROOT));
        synchronized (format) {
            return format.format(arguments);
        }
    }
}
