package dev.stationmaster.desktop.cli;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/// A path as a word of the command line. An empty one is mostly a variable that is not set, and would be the
/// current folder.
final class PathWord implements ITypeConverter<Path> {
    @Override
    public Path convert(String word) {
        if (word.isBlank()) {
            throw new TypeConversionException("the path is empty; check for an unset variable");
        }
        try {
            return Path.of(word);
        } catch (InvalidPathException cause) {
            throw new TypeConversionException("'" + word + "' is not a valid path: " + cause.getReason());
        }
    }
}
