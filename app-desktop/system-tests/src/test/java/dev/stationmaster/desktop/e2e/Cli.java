package dev.stationmaster.desktop.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.stationmaster.desktop.cli.CommandLineMain;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;

/// Runs a command of the CLI in this JVM, which saves the start of a process. One command runs at a time, because
/// commands use the standard streams. Commands that end the JVM (`up`, `sample`) need [Product#run].
final class Cli {
    /// Set in the thread that runs a command and in the threads that the command starts.
    private static final InheritableThreadLocal<Object> currentCommand = new InheritableThreadLocal<>();

    private Cli() {}

    static Product.Result run(String... arguments) {
        return runWithInput("", arguments);
    }

    static synchronized Product.Result runWithInput(String input, String... arguments) {
        InputStream originalIn = System.in;
        PrintStream originalOut = System.out;
        PrintStream originalErr = System.err;
        Object command = new Object();
        Capture out = new Capture(command, originalOut);
        Capture err = new Capture(command, originalErr);
        currentCommand.set(command);
        System.setIn(new ByteArrayInputStream(input.getBytes(UTF_8)));
        System.setOut(new PrintStream(out, true, UTF_8));
        System.setErr(new PrintStream(err, true, UTF_8));
        try {
            int exit = CommandLineMain.run(arguments, System.out, System.err);
            return new Product.Result(exit, out.text(), err.text());
        } finally {
            System.setIn(originalIn);
            System.setOut(originalOut);
            System.setErr(originalErr);
            currentCommand.remove();
        }
    }

    /// Collects what the threads of one command write, and passes on what other threads of the JVM write.
    private static final class Capture extends OutputStream {
        private final ByteArrayOutputStream captured = new ByteArrayOutputStream();
        private final Object command;
        private final PrintStream original;

        Capture(Object command, PrintStream original) {
            this.command = command;
            this.original = original;
        }

        @Override
        public void write(int value) {
            write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            if (command.equals(currentCommand.get())) {
                captured.write(bytes, offset, length);
            } else {
                original.write(bytes, offset, length);
            }
        }

        String text() {
            return captured.toString(UTF_8);
        }
    }
}
