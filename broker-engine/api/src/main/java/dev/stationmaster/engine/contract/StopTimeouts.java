package dev.stationmaster.engine.contract;

import java.time.Duration;

/// How long each process may take to stop. Every outer timeout is derived from the ones that it contains.
public final class StopTimeouts {
    /// For all steps that close a node.
    public static final Duration NODE_CLOSE = Duration.ofSeconds(8);

    /// Until a node exits. Steps that remain after [#NODE_CLOSE] still get a moment each.
    public static final Duration NODE_EXIT = NODE_CLOSE.plusSeconds(2);

    /// Until a node that was asked to stop may be killed.
    public static final Duration NODE_KILL = NODE_EXIT.plusSeconds(2);

    public static final Duration GATEWAY_CLOSE = Duration.ofMillis(900);
    public static final Duration GATEWAY_KILL = GATEWAY_CLOSE.plusMillis(1100);

    /// Until PostgreSQL's fast shutdown becomes an immediate one.
    public static final Duration DATABASE = Duration.ofSeconds(10);

    /// For canceling a start or a scaling run, and for killed processes to exit.
    private static final Duration SUPERVISOR_MARGIN = Duration.ofSeconds(36);

    /// Until a supervisor that was asked to stop may be killed.
    public static final Duration CLUSTER =
            GATEWAY_KILL.plus(NODE_KILL).plus(DATABASE).plus(SUPERVISOR_MARGIN);

    private StopTimeouts() {}
}
