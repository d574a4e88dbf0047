package dev.stationmaster.gateway.boot;

import java.time.Duration;

/// Keeps the heap near what is alive in it. The serial collector of JDK 25 lets the old generation grow to its limit
/// before it looks at it once, and parts of large messages end there.
final class SmallHeap {
    private static final Duration REST = Duration.ofMillis(500);
    private static final long GROWTH_BYTES = 2 << 20;

    /// So that collections take a small part of the time, however fast the heap grows.
    private static final int REST_PER_PAUSE = 30;

    private SmallHeap() {}

    /// For as long as the process lives.
    static void keep() {
        Thread.ofVirtual().name("small heap").start(SmallHeap::watch);
    }

    private static void watch() {
        Runtime runtime = Runtime.getRuntime();
        long neededBytes = runtime.totalMemory();
        try {
            while (true) {
                Thread.sleep(REST);
                if (runtime.totalMemory() > neededBytes + GROWTH_BYTES) {
                    long begun = System.nanoTime();
                    runtime.gc();
                    neededBytes = runtime.totalMemory();
                    Thread.sleep(Duration.ofNanos(System.nanoTime() - begun).multipliedBy(REST_PER_PAUSE));
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
