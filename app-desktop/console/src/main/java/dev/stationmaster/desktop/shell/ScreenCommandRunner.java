package dev.stationmaster.desktop.shell;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.action.Deed;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.live.LiveModel;
import dev.stationmaster.desktop.live.ViewState;
import dev.stationmaster.desktop.shell.ScreenCommand.Scope;
import dev.stationmaster.desktop.shell.ScreenCommand.Trigger;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javafx.scene.Parent;
import javafx.scene.control.ButtonBase;

/// Opens the screen of a command, and runs the command once the screen has the data for it. Leaving the screen before
/// that cancels it. Confined to the FX thread.
final class ScreenCommandRunner {
    /// @param models those that were asked when it opened
    record OpenScreen(Screen screen, Lifetime life, List<LiveModel<?>> models) {}

    private final Desk desk;
    private final PaletteTargets targets;
    private final Supplier<OpenScreen> open;
    private Lifetime waiting = new Lifetime();

    ScreenCommandRunner(Desk desk, PaletteTargets targets, Supplier<OpenScreen> open) {
        this.desk = desk;
        this.targets = targets;
        this.open = open;
    }

    /// @param on the names of its target; empty for the cluster, and where no target exists
    void run(ScreenCommand command, List<String> on) {
        waiting.end();
        if (on.isEmpty() && command.scope() != Scope.CLUSTER) {
            desk.navigator().go(command.entry().place());
            askToSelect(command, on);
        } else if (command.trigger() == Trigger.IN_PLACE) {
            runOrRefuse(command, on, find(command, on, targets.deedsOfStation(on.getFirst())));
        } else {
            desk.navigator().go(command.place().apply(on));
            runWhenLoaded(command, on, open.get());
        }
    }

    private void runWhenLoaded(ScreenCommand command, List<String> on, OpenScreen shown) {
        if (command.trigger() == Trigger.SELECT) {
            askToSelect(command, on);
            return;
        }
        Lifetime life = shown.life().child();
        waiting = life;
        Runnable attempt = () -> {
            // Only the deeds of nodes share a screen.
            Optional<Deed> deed = find(
                    command,
                    command.scope() == Scope.NODE ? on : List.of(),
                    shown.screen().deeds());
            boolean isLoaded = shown.models().stream().noneMatch(model -> model.state() instanceof ViewState.Loading);
            if (command.trigger() == Trigger.PRESS && isLoaded) {
                life.end();
                press(command, on, shown.screen().node());
            } else if (command.trigger() == Trigger.RUN
                    && (isLoaded || deed.filter(Deed::isPossible).isPresent())) {
                life.end();
                runOrRefuse(command, on, deed);
            }
        };
        // Later, so that the screen has updated its deeds.
        Runnable attemptLater = () -> desk.runner().later(() -> {
            if (!life.hasEnded()) {
                attempt.run();
            }
        });
        shown.models().forEach(model -> life.follow(model.stateProperty(), _ -> attemptLater.run()));
        attempt.run();
    }

    private static Optional<Deed> find(ScreenCommand command, List<String> on, List<Deed> deeds) {
        return deeds.stream().filter(deed -> command.matches(deed, on)).findFirst();
    }

    private void runOrRefuse(ScreenCommand command, List<String> on, Optional<Deed> deed) {
        if (deed.filter(desk.actions()::isPossible).isPresent()) {
            desk.actions().run(deed.get());
        } else {
            refuse(command, on, deed.map(Deed::refusal).orElse(""));
        }
    }

    private void press(ScreenCommand command, List<String> on, Parent page) {
        // A button within a scroll pane is found only once that has its skin, and a menu opens at its button.
        page.getScene().getRoot().applyCss();
        page.getScene().getRoot().layout();
        if (page.lookup("#" + command.id()) instanceof ButtonBase button
                && button.isVisible()
                && !button.isDisabled()) {
            button.fire();
        } else {
            refuse(command, on, "");
        }
    }

    private void askToSelect(ScreenCommand command, List<String> on) {
        desk.notices().hint(t("palette.select", command.label(on)));
    }

    private void refuse(ScreenCommand command, List<String> on, String reason) {
        desk.notices().warn(t("palette.unavailable", command.label(on), reason).strip());
    }
}
