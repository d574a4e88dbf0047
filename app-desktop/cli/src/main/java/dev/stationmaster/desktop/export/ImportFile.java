package dev.stationmaster.desktop.export;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// A file or directory of messages that the user wants to replay.
///
/// @param name names it in errors, such as `standard input`
/// @param format null to recognize it
/// @param formatOption precedes the name of a format in advice, such as `--format`
public record ImportFile(Path path, String name, @Nullable ImportFormat format, String formatOption) {
    /// A sentence for a file that is in doubt.
    String advise(ImportFormat choice, String effect) {
        return "Use " + formatOption + " " + choice + " to " + effect;
    }
}
