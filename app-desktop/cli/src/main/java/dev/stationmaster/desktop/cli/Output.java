package dev.stationmaster.desktop.cli;

import java.io.ByteArrayOutputStream;
import java.io.Console;
import java.io.PrintStream;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// The only way in which commands print, so that no text from users or servers can control a terminal or forge a line.
///
/// Text is always escaped. Payloads are escaped on a terminal, and written unchanged to a pipe or file.
final class Output {
    /// Set by the launcher scripts. Java itself reports a terminal only when standard input is one too.
    private static final String TERMINAL_PROPERTY = "stationmaster.stdout.terminal";

    private static final int WRITE_BYTES = 1 << 16;

    private final PrintStream stream;
    private final boolean isTerminal;

    Output(PrintStream stream, boolean isTerminal) {
        this.stream = stream;
        this.isTerminal = isTerminal;
    }

    static Output stdout() {
        return new Output(System.out, stdoutIsTerminal());
    }

    static Output stderr() {
        return new Output(System.err, stdoutIsTerminal());
    }

    private static boolean stdoutIsTerminal() {
        return Boolean.getBoolean(TERMINAL_PROPERTY)
                || Optional.ofNullable(System.console())
                        .filter(Console::isTerminal)
                        .isPresent();
    }

    /// Prints exactly one line.
    void println(String line) {
        stream.println(TerminalText.escape(line));
    }

    void println() {
        stream.println();
    }

    /// Escapes the arguments; only the format can break lines.
    @SuppressWarnings("AnnotateFormatMethod") // the annotation is not on the class path
    void printf(String format, Object... arguments) {
        Object[] escaped = Arrays.stream(arguments)
                .map(argument -> argument instanceof Number ? argument : TerminalText.escape(String.valueOf(argument)))
                .toArray();
        stream.print(String.format(Locale.ROOT, format, escaped));
    }

    /// Prints an error or a warning, prefixed with the program's name.
    void printNotice(String message) {
        println("stationmaster: " + message);
    }

    /// Prints the value as one line of JSON.
    void printJson(Object value) {
        stream.println(TerminalText.escapeJson(CommandLineMain.JSON.writeValueAsString(value)));
    }

    void printIndentedJson(Object value) {
        stream.println(TerminalText.escapeJson(
                CommandLineMain.JSON.writerWithDefaultPrettyPrinter().writeValueAsString(value)));
    }

    /// Prints one payload per line. Small payloads go out in a single write, so that a reader that exits early has
    /// been given all of them or none.
    void printPayloads(List<byte[]> payloads) {
        ByteArrayOutputStream pending = new ByteArrayOutputStream();
        for (byte[] payload : payloads) {
            if (pending.size() > WRITE_BYTES) {
                stream.writeBytes(pending.toByteArray());
                pending.reset();
            }
            pending.writeBytes(isTerminal ? TerminalText.escape(payload, false).getBytes(stream.charset()) : payload);
            pending.write('\n');
        }
        stream.writeBytes(pending.toByteArray());
    }

    /// Prints a payload or a schema that may span several lines.
    void printDocument(byte[] content) {
        if (isTerminal) {
            stream.print(TerminalText.escape(content, true));
        } else {
            stream.write(content, 0, content.length);
        }
        stream.println();
    }

    /// Prints a value; a pipe or file receives exactly its bytes.
    void printBytes(byte[] content) {
        if (isTerminal) {
            printDocument(content);
        } else {
            stream.write(content, 0, content.length);
            stream.flush();
        }
    }

    /// Prints a part of a longer value, without a line break of its own.
    void printChunk(byte[] content) {
        stream.writeBytes(isTerminal ? TerminalText.escape(content, true).getBytes(stream.charset()) : content);
    }

    /// Overwrites the current line of a terminal; an empty text clears it. Prints nothing elsewhere.
    void printProgress(String text) {
        if (isTerminal) {
            printf(text.isEmpty() ? "\r%-40s\r" : "\r%-40s", text);
        }
    }

    boolean isTerminal() {
        return isTerminal;
    }

    void flush() {
        stream.flush();
    }

    /// Flushes, and reports whether the reader has gone away.
    boolean isClosed() {
        return stream.checkError();
    }
}
