package dev.stationmaster.desktop.export;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.util.regex.Pattern;

/// Derives a file name from an object name, which any client can have chosen.
public final class SafeFileName {
    private static final int BYTES_MAX = 200;
    private static final Pattern FORBIDDEN = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Cs}<>:\"|?*]");
    private static final Pattern WINDOWS_DEVICE = Pattern.compile("(?i)(CON|PRN|AUX|NUL|(COM|LPT)[0-9¹²³]) *(\\..*)?");

    private SafeFileName() {}

    /// The result is a single, visible file on every system: no directory, drive, device or leading dot.
    public static String of(String objectName) {
        String last = objectName.substring(Math.max(objectName.lastIndexOf('/'), objectName.lastIndexOf('\\')) + 1);
        String name = truncate(FORBIDDEN.matcher(last).replaceAll("_")).replaceAll("^ +|[. ]+$", "");
        if (name.isEmpty()) {
            return "object";
        }
        return name.startsWith(".") || WINDOWS_DEVICE.matcher(name).matches() ? "_" + name : name;
    }

    private static String truncate(String name) {
        CharBuffer characters = CharBuffer.wrap(name);
        UTF_8.newEncoder().encode(characters, ByteBuffer.allocate(BYTES_MAX), true);
        return name.substring(0, characters.position());
    }
}
