package dev.stationmaster.desktop.cli;

import dev.stationmaster.engine.input.InvalidInputException;
import dev.stationmaster.engine.input.TextFiles;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/// Reads the password of any option whose value is `-`, which keeps it out of the shell's history and the process list.
final class Passwords {
    static final String VARIABLE = "STATIONMASTER_PASSWORD";

    /// Room for the longest password in UTF-32, with a byte-order mark and a line ending.
    private static final int LINE_BYTES_MAX = 1_040;

    private Passwords() {}

    /// Each takes one line, in the order of their declaration, so the login comes before a new password.
    static void readAll(CommandSpec command) {
        for (OptionSpec option : command.options()) {
            if (option.paramLabel().equals("PASSWORD") && "-".equals(option.getValue())) {
                String prompt = option.longestName().equals("--password") ? "Password: " : "New password: ";
                option.setValue(
                        Terminal.find().map(terminal -> ask(terminal, prompt)).orElseGet(() -> readLine(System.in)));
            }
        }
    }

    static String ask(Terminal terminal, String prompt) {
        return terminal.readPassword(prompt)
                .filter(password -> !password.isEmpty())
                .orElseThrow(() -> new InvalidInputException("No password was entered"));
    }

    /// Leaves the following lines in the stream, where `produce` finds its messages.
    static String readLine(InputStream in) {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        try {
            for (int next = in.read(); next >= 0; next = isComplete(line.toByteArray()) ? -1 : in.read()) {
                line.write(next);
                if (line.size() > LINE_BYTES_MAX) {
                    throw new InvalidInputException("Invalid password: the line exceeds the limit of 256 bytes");
                }
            }
        } catch (IOException cause) {
            throw new InvalidInputException("Cannot read standard input: " + cause.getMessage(), cause);
        }
        String password = TextFiles.decode(line.toByteArray(), "The password on standard input")
                .replaceFirst("\n\\z", "");
        if (password.isEmpty()) {
            throw new InvalidInputException("No password on standard input");
        }
        return password;
    }

    private static boolean isComplete(byte[] line) {
        return new String(line, TextFiles.wideEncoding(line).orElse(StandardCharsets.UTF_8)).endsWith("\n");
    }
}
