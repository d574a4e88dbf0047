package dev.stationmaster.desktop.cli;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Formats commands that users copy into cmd.exe or PowerShell.
///
/// Most arguments have a form that both read alike. A command with any other is written for PowerShell and begins
/// with its call operator `&`, at which cmd.exe refuses the line instead of running it with altered values.
public final class WindowsCommand {
    /// PowerShell splits an argument such as `-a.b`.
    private static final Pattern BARE = Pattern.compile("(?!-[^-].*[.:])[A-Za-z0-9_./:+=-]+");

    /// Such as `D:\`, whose backslash would escape a closing quote.
    private static final Pattern BARE_DIRECTORY = Pattern.compile("[A-Za-z0-9_.:\\\\]*\\\\");

    /// Variables, PowerShell's escape character and typographic quotes, and backslashes that would precede a quote.
    private static final Pattern NOT_COMMON = Pattern.compile("[%$`\\u201C-\\u201E]|\\\\(\"|\\z)");

    private WindowsCommand() {}

    /// @param words the program and its arguments
    public static String of(List<String> words) {
        String line = words.stream().map(WindowsCommand::quote).collect(Collectors.joining(" "));
        return words.stream().anyMatch(WindowsCommand::needsPowerShell) ? "& " + line : line;
    }

    static boolean needsPowerShell(String argument) {
        return !isBare(argument)
                && (NOT_COMMON.matcher(argument).find() || argument.chars().anyMatch(TerminalText::isControl));
    }

    static String quote(String argument) {
        if (isBare(argument)) {
            return argument;
        }
        StringBuilder quoted = new StringBuilder("\"");
        for (int i = 0; i < argument.length(); i++) {
            char character = argument.charAt(i);
            if (character == '"') {
                quoted.append("\"\"");
            } else if (TerminalText.isControl(character)) {
                quoted.append("$([char]").append((int) character).append(')');
            } else if ("$`\u201C\u201D\u201E".indexOf(character) >= 0) {
                quoted.append('`').append(character);
            } else {
                quoted.append(character);
            }
        }
        return quoted.append('"').toString();
    }

    private static boolean isBare(String argument) {
        return BARE.matcher(argument).matches()
                || BARE_DIRECTORY.matcher(argument).matches();
    }
}
