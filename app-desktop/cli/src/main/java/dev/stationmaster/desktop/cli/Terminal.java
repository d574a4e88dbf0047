package dev.stationmaster.desktop.cli;

import java.io.Console;
import java.util.Optional;

/// Asks the person at the terminal. A script is never asked.
interface Terminal {

    void println(String line);

    /// Empty at the end of the input.
    Optional<String> readLine(String prompt);

    /// Without echo.
    Optional<String> readPassword(String prompt);

    /// Empty unless standard input and standard output are both a terminal.
    static Optional<Terminal> find() {
        return Optional.ofNullable(System.console()).filter(Console::isTerminal).map(OfConsole::new);
    }

    /// The terminal of this process.
    record OfConsole(Console console) implements Terminal {
        @Override
        public void println(String line) {
            Output.stdout().println(line);
        }

        @Override
        public Optional<String> readLine(String prompt) {
            return Optional.ofNullable(console.readLine("%s", TerminalText.escape(prompt)));
        }

        @Override
        public Optional<String> readPassword(String prompt) {
            return Optional.ofNullable(console.readPassword("%s", TerminalText.escape(prompt)))
                    .map(String::new);
        }
    }
}
