package dev.stationmaster.desktop.boot;

import dev.stationmaster.desktop.cli.CommandLineMain;
import dev.stationmaster.desktop.cluster.ClusterOptions;
import java.util.concurrent.TimeUnit;

/// A bare broker, a short command and the console in one process, without a display and for a moment only. The build
/// runs it once, so that the JVM writes down what these need and they start quicker; see `rehearse` in
/// `.mvn/toolchain.sh`.
public final class Rehearsal {
    private static final int SECONDS = 20;

    private Rehearsal() {}

    /// @param words the API of a running cluster, and a folder for the broker's messages
    public static void main(String[] words) {
        String api = words[0];
        Thread.ofPlatform().daemon().start(() -> run("broker", "--port", "0", "--store", words[1]));
        Thread.ofPlatform().daemon().start(Rehearsal::endLater);
        run("station", "ls", "--api", api, "--password", ClusterOptions.DEFAULT_PASSWORD);
        ConsoleMain.main(new String[] {"--api", api, "--password", ClusterOptions.DEFAULT_PASSWORD});
    }

    private static void run(String... words) {
        CommandLineMain.run(words, System.out, System.err);
    }

    private static void endLater() {
        try {
            TimeUnit.SECONDS.sleep(SECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        System.exit(0);
    }
}
