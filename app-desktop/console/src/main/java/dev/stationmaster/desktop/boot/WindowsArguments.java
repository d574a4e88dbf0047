package dev.stationmaster.desktop.boot;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/// The program's arguments as they were typed on Windows. Java's launchers convert them to the system's code page,
/// which silently replaces other characters with `?` or a similar letter, and `java.exe` expands wildcards.
final class WindowsArguments {
    private WindowsArguments() {}

    /// @param converted the arguments of `main`
    static String[] ofThisProcess(String[] converted) {
        boolean nativeLauncher = System.getProperty("jpackage.app-path") != null;
        return select(split(commandLine()), nativeLauncher, List.of(converted)).toArray(String[]::new);
    }

    /// The arguments that follow the native launcher's name, or the main class of `java.exe`. If the main class is in
    /// an argument file, so may the arguments be, and the converted ones are all that there is.
    static List<String> select(List<String> commandLine, boolean nativeLauncher, List<String> converted) {
        int program = nativeLauncher ? 0 : commandLine.indexOf(Launcher.class.getName());
        return program < 0 ? converted : commandLine.subList(program + 1, commandLine.size());
    }

    /// Splits by the rules of Microsoft's C runtime, as `java.exe` does. `CommandLineToArgvW` differs: it ends a quoted
    /// section at a doubled quote, and so breaks `"{""id"": 1}"`.
    static List<String> split(String line) {
        List<String> arguments = new ArrayList<>();
        StringBuilder argument = new StringBuilder();
        boolean started = false;
        boolean quoted = false;
        int backslashes = 0;
        int position = 0;
        while (position < line.length()) {
            char character = line.charAt(position++);
            if (character == '"') {
                // Before a quote, each pair of backslashes stands for one, and an odd one escapes the quote.
                argument.setLength(argument.length() - (backslashes + 1) / 2);
                if (backslashes % 2 == 1) {
                    argument.append('"');
                } else if (quoted && line.startsWith("\"", position)) {
                    argument.append('"');
                    position++;
                } else {
                    quoted = !quoted;
                }
                started = true;
            } else if (quoted || (character != ' ' && character != '\t')) {
                argument.append(character);
                started = true;
            } else if (started) {
                arguments.add(argument.toString());
                argument.setLength(0);
                started = false;
            }
            backslashes = character == '\\' ? backslashes + 1 : 0;
        }
        if (started) {
            arguments.add(argument.toString());
        }
        return arguments;
    }

    @SuppressWarnings("restricted") // Every launcher enables native access.
    private static String commandLine() {
        try (Arena arena = Arena.ofConfined()) {
            MethodHandle getCommandLine = Linker.nativeLinker()
                    .downcallHandle(
                            SymbolLookup.libraryLookup("kernel32", arena).findOrThrow("GetCommandLineW"),
                            FunctionDescriptor.of(ValueLayout.ADDRESS));
            MemorySegment text = (MemorySegment) getCommandLine.invokeExact();
            return text.reinterpret(Integer.MAX_VALUE).getString(0, StandardCharsets.UTF_16LE);
        } catch (Throwable cause) {
            throw new IllegalStateException("Failed to read the command line from Windows", cause);
        }
    }
}
