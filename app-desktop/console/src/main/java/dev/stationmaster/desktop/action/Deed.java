package dev.stationmaster.desktop.action;

import java.util.List;

/// An action with what it is done to.
///
/// @param on what fills the gaps of its texts and its command: names, numbers
/// @param consequence what the question says before it is done; empty where nothing is asked
/// @param refusal why it cannot be done now; empty when it can
/// @param run does it, without asking
public record Deed(Action action, List<String> on, String consequence, String refusal, Runnable run) {
    public static Deed of(Action action, List<String> on, Runnable run) {
        return new Deed(action, on, "", "", run);
    }

    public Deed saying(String consequence) {
        return new Deed(action, on, consequence, refusal, run);
    }

    /// @param refusal empty when it is possible
    public Deed unless(String refusal) {
        return new Deed(action, on, consequence, refusal, run);
    }

    public boolean isPossible() {
        return refusal.isEmpty();
    }

    public String label() {
        return action.text("", on.toArray());
    }
}
