package dev.stationmaster.engine.contract;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/// Where the arithmetic of TLS handshakes is done: on an event loop, many newcomers would stop all who are connected.
public final class Handshakes {
    private static final int WAITING_MAX = 1024;

    private Handshakes() {}

    /// One thread, which ends when it has nothing to do. A handshake that is one too many is refused.
    public static Executor thread() {
        return new ThreadPoolExecutor(
                0,
                1,
                30,
                TimeUnit.SECONDS,
                new ArrayBlockingQueue<>(WAITING_MAX),
                Thread.ofPlatform().name("handshakes").daemon().factory());
    }
}
