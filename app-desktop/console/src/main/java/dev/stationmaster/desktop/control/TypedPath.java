package dev.stationmaster.desktop.control;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.engine.input.InvalidInputException;
import dev.stationmaster.engine.input.UserPaths;
import java.nio.file.Path;

/// Reads the path in a text field.
public final class TypedPath {
    private TypedPath() {}

    /// Ignores outer spaces, expands `~`, and returns an absolute path.
    ///
    /// @throws InvalidInputException with a message to show in the form
    public static Path parse(String text) {
        if (text.isBlank()) {
            throw new InvalidInputException(t("buckets.file.required"));
        }
        try {
            return UserPaths.parse(text.strip()).toAbsolutePath();
        } catch (InvalidInputException invalid) {
            throw new InvalidInputException(t("export.wrong", String.valueOf(invalid.getMessage())), invalid);
        }
    }
}
