package dev.stationmaster.desktop.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Formats commands that users copy into a POSIX shell.
final class ShellCommand {
    private static final Pattern SAFE = Pattern.compile("[A-Za-z0-9_./:@%+,-][A-Za-z0-9_./:@%+=,-]*");

    private ShellCommand() {}

    static String of(List<String> arguments) {
        return arguments.stream().map(ShellCommand::quote).collect(Collectors.joining(" ", "stationmaster ", ""));
    }

    /// An argument with control characters gets `$'...'` quotes, which keep it on one printable line.
    static String quote(String argument) {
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
