package dev.stationmaster.desktop.boot;

import java.util.concurrent.TimeUnit;

/// The JVM that records the console's AOT cache: it shows a cluster for a moment, without a display.
public final class Rehearsal {
    private static final int SECONDS = 12;

    private Rehearsal() {}

    /// @param arguments the API of a running cluster, and the root password
    public static void main(String[] arguments) {
        Thread.ofPlatform().daemon().start(Rehearsal::endLater);
        ConsoleMain.main(new String[] {"--api", arguments[0], "--password", arguments[1]});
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
