package dev.stationmaster.desktop.feature.buckets;

import static dev.stationmaster.desktop.i18n.Texts.t;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.stationmaster.desktop.control.TypedPath;
import dev.stationmaster.desktop.i18n.Figures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;

/// How a value is entered. A value is offered for editing only in a format that preserves every byte.
enum ValueFormat {
    TEXT,
    HEX,
    /// The text is the path of a file.
    FILE;

    /// A text area becomes slow beyond this size.
    static final int EDITABLE_BYTES_MAX = 64 * 1024;

    private static final int FILE_BYTES_MAX = 64 << 20;
    private static final HexFormat SPACED_HEX = HexFormat.ofDelimiter(" ");

    String label() {
        return t("kv.format." + name().toLowerCase(Locale.ROOT));
    }

    /// Empty if the value cannot be edited in this format.
    Optional<String> format(byte[] value) {
        if (this == FILE || value.length > EDITABLE_BYTES_MAX) {
            return Optional.empty();
        }
        if (this == HEX) {
            return Optional.of(SPACED_HEX.formatHex(value));
        }
        // A text area drops other control characters, including carriage returns.
        String text = new String(value, UTF_8);
        boolean isPreserved = Arrays.equals(text.getBytes(UTF_8), value)
                && text.chars().noneMatch(c -> Character.isISOControl(c) && c != '\n' && c != '\t');
        return isPreserved ? Optional.of(text) : Optional.empty();
    }

    /// Reads the file for [#FILE].
    ///
    /// @throws IllegalArgumentException with a message for the user
    byte[] parse(String input) {
        return switch (this) {
            case TEXT -> input.getBytes(UTF_8);
            case HEX -> parseHex(input);
            case FILE -> read(input);
        };
    }

    private static byte[] parseHex(String input) {
        try {
            return HexFormat.of().parseHex(input.replaceAll("\\s", ""));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(t("kv.hex.invalid"), e);
        }
    }

    private static byte[] read(String path) {
        Path file = TypedPath.parse(path);
        if (!Files.isRegularFile(file)) {
            throw new IllegalArgumentException(t("buckets.file.missing", file));
        }
        try {
            if (Files.size(file) > FILE_BYTES_MAX) {
                throw new IllegalArgumentException(t("kv.file.large", file, Figures.bytes((long) FILE_BYTES_MAX)));
            }
            return Files.readAllBytes(file);
        } catch (IOException e) {
            throw new IllegalArgumentException(t("kv.file.unreadable", file), e);
        }
    }
}
