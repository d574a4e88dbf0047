package dev.stationmaster.desktop.cli;

import dev.stationmaster.gateway.contract.AttentionView;

/// What `status` prints for a list of problems.
public final class StatusDisplay {
    private StatusDisplay() {}

    public static String of(AttentionView view) {
        return String.join("\n", new AttentionOutput(new Remote(), 3).lines(view, System.currentTimeMillis()));
    }
}
