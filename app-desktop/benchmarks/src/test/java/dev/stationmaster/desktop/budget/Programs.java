package dev.stationmaster.desktop.budget;

import dev.stationmaster.desktop.budget.Row.NotMeasuredException;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.json.JsonMapper;

/// What is measured in processes of their own: the program, and the console as the program opens it.
final class Programs {
    private static final Duration SETTLED = Duration.ofSeconds(20);
    private static final Duration IDLE = Duration.ofMinutes(1);

    private final Path home;

    Programs(Path home) {
        this.home = home;
    }

    private record Started(Process process, String line, double seconds) implements AutoCloseable {
        @Override
        public void close() throws Exception {
            process.destroy();
            if (!process.waitFor(60, TimeUnit.SECONDS)) {
                throw new IllegalStateException("process " + process.pid() + " still runs 60 s after SIGTERM");
            }
        }
    }

    /// Starts something and waits for the first line that it says.
    private static Started start(Path folder, List<String> command) throws IOException {
        return start(folder, new ProcessBuilder(command));
    }

    private static Started start(Path folder, ProcessBuilder builder) throws IOException {
        Path errors = folder.resolve("stderr");
        builder.redirectError(errors.toFile());
        // Far from the settings of whoever measures.
        builder.environment()
                .keySet()
                .removeAll(
                        List.of("XDG_CONFIG_HOME", "XDG_DATA_HOME", "XDG_STATE_HOME", "STATIONMASTER_DATA", "DISPLAY"));
        long begun = System.nanoTime();
        Process process = builder.start();
        String line = process.inputReader().readLine();
        double seconds = (System.nanoTime() - begun) / 1e9;
        if (line == null) {
            throw new IOException(
                    builder.command().getFirst() + " ended before it was ready: " + Files.readString(errors));
        }
        return new Started(process, line, seconds);
    }

    double[] window() throws Exception {
        return inFolder(folder -> {
            try (Started console = console(folder, List.of())) {
                return new double[] {console.seconds()};
            }
        });
    }

    double[] windowWithArchive() throws Exception {
        Path archive = home.resolve("target/run/stationmaster.aot");
        if (!Files.exists(archive)) {
            throw new NotMeasuredException("there is no " + archive);
        }
        return inFolder(folder -> {
            // Without the mode, an archive that does not fit would be left aside in silence.
            List<String> flags = List.of("-XX:AOTCache=" + archive, "-XX:AOTMode=on");
            try (Started console = console(folder, flags)) {
                return new double[] {console.seconds()};
            }
        });
    }

    /// The console with the flags of this process and some more.
    private static Started console(Path folder, List<String> flags, String... words) throws IOException {
        List<String> command = new ArrayList<>();
        command.add(ProcessHandle.current().info().command().orElseThrow());
        command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        command.addAll(flags);
        command.addAll(List.of(
                "-Duser.home=" + folder, "-cp", System.getProperty("java.class.path"), FirstFrame.class.getName()));
        command.addAll(Arrays.asList(words));
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().put("HOME", folder.toString());
        return start(folder, builder);
    }

    double[] ready(int nodes) throws Exception {
        return inFolder(folder -> {
            double[] seconds = new double[2];
            for (int i = 0; i < seconds.length; i++) {
                try (Started cluster = cluster(folder, nodes)) {
                    seconds[i] = cluster.seconds();
                }
            }
            return seconds;
        });
    }

    private Started cluster(Path folder, int nodes) throws IOException {
        Started cluster = start(
                folder,
                List.of(
                        home.resolve("stationmaster").toString(),
                        "up",
                        "--json",
                        "--ports",
                        "auto",
                        "--nodes",
                        String.valueOf(nodes),
                        "--data",
                        folder.resolve("data").toString()));
        if (!cluster.line().contains("\"ready\"")) {
            throw new IOException("the cluster did not start: " + cluster.line());
        }
        return cluster;
    }

    /// Two consoles one after the other on a cluster of one node; the second is minimised.
    double[] idle() throws Exception {
        return inFolder(folder -> {
            try (Started cluster = cluster(folder, 1)) {
                String api =
                        JsonMapper.shared().readTree(cluster.line()).get("api").asString();
                return new double[] {idle(folder, api, false), idle(folder, api, true)};
            }
        });
    }

    /// @return percent of one core
    private static double idle(Path folder, String api, boolean isMinimised) throws Exception {
        try (Started console =
                console(folder, List.of("-Dminimised=" + isMinimised), "--api", api, "--password", "memphis")) {
            TimeUnit.MILLISECONDS.sleep(SETTLED.toMillis());
            Duration before = used(console.process());
            TimeUnit.MILLISECONDS.sleep(IDLE.toMillis());
            return 100.0 * used(console.process()).minus(before).toMillis() / IDLE.toMillis();
        }
    }

    private static Duration used(Process process) {
        return process.info().totalCpuDuration().orElseThrow();
    }

    /// The largest of those that are built.
    double[] installer() throws Exception {
        Path folder = home.resolve("target/installers");
        if (!Files.isDirectory(folder)) {
            throw new NotMeasuredException("none is built; docs/development/packaging.md says how");
        }
        double bytes = 0;
        try (var files = Files.newDirectoryStream(folder)) {
            for (Path file : files) {
                bytes = Math.max(bytes, Files.size(file));
            }
        }
        return new double[] {bytes / 1e6};
    }

    @FunctionalInterface
    private interface InFolder {
        double[] measure(Path folder) throws Exception;
    }

    /// Measures in a folder beside the build, since that of the system may lie in memory.
    private double[] inFolder(InFolder work) throws Exception {
        Path folder = Files.createTempDirectory(Files.createDirectories(home.resolve("target/budgets")), "");
        try {
            return work.measure(folder);
        } finally {
            try (var paths = Files.walk(folder)) {
                for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(path);
                }
            }
        }
    }
}
