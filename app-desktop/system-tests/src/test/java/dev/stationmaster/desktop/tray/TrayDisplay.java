package dev.stationmaster.desktop.tray;

import dev.stationmaster.gateway.contract.AttentionView;
import java.util.Optional;

/// The tray's notifications for successive lists of problems.
public final class TrayDisplay {
    private final NewProblems problems = new NewProblems();

    public Optional<String> poll(AttentionView view) {
        problems.add(view);
        return problems.take();
    }
}
