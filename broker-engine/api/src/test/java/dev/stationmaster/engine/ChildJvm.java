package dev.stationmaster.engine;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Prepares a short-lived JVM with the class path of the tests.
public final class ChildJvm {
    private ChildJvm() {}

    /// Returns a builder for a process that runs `main` with the timeouts of [TestTimeouts].
    public static ProcessBuilder builder(Class<?> main, String... arguments) {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                // The process ends before C2 would repay its CPU time.
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Xmx512m",
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-cp",
                System.getProperty("java.class.path"),
                main.getName()));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().putAll(TestTimeouts.ENVIRONMENT);
        return builder;
    }
}
