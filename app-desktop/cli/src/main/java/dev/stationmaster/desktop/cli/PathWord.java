package dev.stationmaster.desktop.cli;

import dev.stationmaster.engine.input.InvalidInputException;
import dev.stationmaster.engine.input.UserPaths;
import dev.stationmaster.engine.input.Variables;
import java.nio.file.Path;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/// Converts the paths of the command line.
final class PathWord implements ITypeConverter<Path> {
    @Override
    public Path convert(String word) {
        try {
            Path path = UserPaths.parse(word);
            UserPaths.literalTildeNotice(path, Variables.all())
                    .ifPresent(text -> Output.stderr().printNotice(text));
            return path;
        } catch (InvalidInputException invalid) {
            throw new TypeConversionException(String.valueOf(invalid.getMessage()));
        }
    }
}
