package dev.stationmaster.desktop.boot;

import dev.stationmaster.desktop.cli.CommandLineMain;
import dev.stationmaster.desktop.cli.ConsoleOptions;
import dev.stationmaster.desktop.cli.Preloader;
import dev.stationmaster.desktop.cli.Version;
import dev.stationmaster.desktop.cluster.ClusterException;
import dev.stationmaster.desktop.cluster.DefaultDataDirectory;
import dev.stationmaster.desktop.cluster.PackageTimes;
import dev.stationmaster.desktop.preferences.Preferences;
import dev.stationmaster.desktop.remote.ConsoleRequest;
import dev.stationmaster.desktop.system.ConsoleLog;
import dev.stationmaster.engine.input.InvalidInputException;
import dev.stationmaster.metadata.OperatingSystem;
import dev.stationmaster.metadata.ProcessLog;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/// The program. Without a subcommand it is the console, otherwise the command line, on which no class of JavaFX is
/// loaded.
public final class Launcher {
    private Launcher() {}

    public static void main(String[] arguments) {
        String[] typed = OperatingSystem.current() == OperatingSystem.WINDOWS
                ? WindowsArguments.ofThisProcess(arguments)
                : arguments;
        Optional<String> cacheProblem = PackageTimes.restoreInstalled();
        if (Version.isRequested(typed)) {
            System.out.println(Version.line());
            return;
        }
        String[] words = CommandLineMain.commandFirst(typed);
        boolean isService = words.length > 1 && List.of("node", "gateway").contains(words[0]) && words[1].equals("run");
        if (isService || (words.length > 0 && List.of("up", "broker").contains(words[0]))) {
            ProcessLog.tellMore();
            if (cacheProblem.isPresent()) {
                LoggerFactory.getLogger(Launcher.class).warn("{}", cacheProblem.get());
            }
        }
        if (isService || (words.length > 0 && words[0].equals("broker"))) {
            disableNettyDiagnostics();
        }
        if (words.length > 0 && words[0].equals("up") && OperatingSystem.current() != OperatingSystem.WINDOWS) {
            // Else Java starts processes by a helper among its files, and that of an upgraded runtime refuses it.
            System.setProperty("jdk.lang.Process.launchMechanism", "FORK");
        }
        Preloader.maybeStart(words);
        if (CommandLineMain.wantsJson(words)) {
            // What programs read is UTF-8; what people read is in the encoding of their terminal.
            System.setOut(new PrintStream(System.out, true, StandardCharsets.UTF_8));
        }
        int code = ConsoleOptions.opensConsole(words)
                ? console(List.of(words))
                : CommandLineMain.run(words, System.out, System.err);
        System.exit(code);
    }

    /// As in a supervised node: the leak detector records a stack trace for every 128th buffer, and Netty's events load
    /// the flight recorder at startup. Netty reads both properties once, so this must precede its first use.
    private static void disableNettyDiagnostics() {
        System.getProperties().putIfAbsent("io.netty.leakDetection.level", "disabled");
        System.getProperties().putIfAbsent("io.netty.jfr.enabled", "false");
    }

    private static int console(List<String> arguments) {
        List<String> normalized;
        try {
            normalized = ConsoleOptions.parse(arguments)
                    .map(ConsoleRequest::arguments)
                    .orElse(arguments);
            checkPathVariables();
        } catch (ClusterException usage) {
            System.err.println("stationmaster: " + usage.text());
            return usage.exitCode();
        }
        if (ConsoleOptions.isQuit(arguments)) {
            return quitConsole(arguments);
        }
        boolean hasLog = ProcessLog.tryAddFile(ConsoleLog.file());
        try {
            ConsoleMain.main(normalized.toArray(String[]::new));
            return 0;
        } catch (RuntimeException | LinkageError cause) {
            LoggerFactory.getLogger(Launcher.class)
                    .error(ProcessLog.FILE_ONLY, "The console cannot open a window", cause);
            System.err.println("stationmaster: The console cannot open a window ("
                    + String.valueOf(cause.getMessage()).replaceFirst("\\.$", "")
                    + ")." + glibcHint(OperatingSystem.current(), System.getProperty("os.arch", ""), cause)
                    + (hasLog ? " See " + ConsoleLog.file() + "." : "")
                    + " To start a cluster without the console, run: stationmaster up");
            return 1;
        }
    }

    /// Reads the variables before JavaFX starts, which would report an invalid one with a stack trace.
    private static void checkPathVariables() {
        try {
            DefaultDataDirectory.current();
            Preferences.usualFile();
            ConsoleLog.file();
        } catch (InvalidInputException invalid) {
            throw ClusterException.wrongUsage(String.valueOf(invalid.getMessage()));
        }
    }

    /// Does not wait for the console, which asks its user first if tasks would stop.
    private static int quitConsole(List<String> arguments) {
        try {
            Optional<OnlyConsole> claimed = OnlyConsole.claim(arguments);
            claimed.ifPresent(OnlyConsole::close);
            System.out.println(claimed.isPresent() ? "No console is open." : "Asked the console to quit.");
            return 0;
        } catch (IOException cause) {
            System.err.println("stationmaster: Failed to ask the console to quit: " + cause.getMessage());
            return 1;
        }
    }

    /// JavaFX reports a library that needs a newer glibc as missing. `installers/check-systems` checks the version.
    static String glibcHint(OperatingSystem system, String architecture, Throwable failure) {
        boolean isLinkError = Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .anyMatch(UnsatisfiedLinkError.class::isInstance);
        return isLinkError && system == OperatingSystem.LINUX && architecture.equals("aarch64")
                ? " On arm64 it needs glibc 2.38 or newer, as in Debian 13 and Ubuntu 24.04."
                : "";
    }
}
