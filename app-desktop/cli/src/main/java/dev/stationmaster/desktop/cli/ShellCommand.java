package dev.stationmaster.desktop.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.stationmaster.metadata.OperatingSystem;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Formats commands that users copy into a POSIX shell or, on Windows, as a [WindowsCommand].
final class ShellCommand {
    private static final Pattern SAFE = Pattern.compile("[A-Za-z0-9_./:@%+,-][A-Za-z0-9_./:@%+=,-]*");

    private ShellCommand() {}

    static String of(List<String> arguments) {
        return of(OperatingSystem.current(), arguments);
    }

    static String of(OperatingSystem system, List<String> arguments) {
        List<String> words =
                Stream.concat(Stream.of("stationmaster"), arguments.stream()).toList();
        return system == OperatingSystem.WINDOWS
                ? WindowsCommand.of(words)
                : words.stream().map(ShellCommand::quotePosix).collect(Collectors.joining(" "));
    }

    /// An argument that ends a printed line, for users to add to a command.
    static String quote(String argument) {
        if (OperatingSystem.current() != OperatingSystem.WINDOWS) {
            return quotePosix(argument);
        }
        return WindowsCommand.quote(argument) + (WindowsCommand.needsPowerShell(argument) ? "  # PowerShell only" : "");
    }

    /// An argument with control characters gets `$'...'` quotes, which keep it on one printable line.
    private static String quotePosix(String argument) {
        if (SAFE.matcher(argument).matches()) {
            return argument;
        }
        if (argument.chars().noneMatch(TerminalText::isControl)) {
            return "'" + argument.replace("'", "'\\''") + "'";
        }
        StringBuilder quoted = new StringBuilder("$'");
        argument.codePoints().forEach(character -> {
            if (TerminalText.isControl(character) || character == '\'' || character == '\\') {
                for (byte part : Character.toString(character).getBytes(UTF_8)) {
                    quoted.append(String.format("\\%03o", part & 0xFF));
                }
            } else {
                quoted.appendCodePoint(character);
            }
        });
        return quoted.append('\'').toString();
    }
}
