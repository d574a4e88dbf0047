package dev.stationmaster.desktop.shell;

import dev.stationmaster.desktop.action.Deed;
import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.desktop.shell.CommandPalette.Command;
import dev.stationmaster.desktop.shell.ScreenCommand.Scope;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds the commands of other screens for the palette. There can be tens of thousands, so an entry is made only once
/// it matches. Confined to the FX thread.
final class ScreenCommandSearch {
    private final Desk desk;
    private final PaletteTargets targets;
    private final ScreenCommandRunner runner;
    private final Supplier<List<Deed>> current;

    /// @param current the deeds of the open screen, which the palette lists by itself
    ScreenCommandSearch(Desk desk, PaletteTargets targets, ScreenCommandRunner runner, Supplier<List<Deed>> current) {
        this.desk = desk;
        this.targets = targets;
        this.runner = runner;
        this.current = current;
    }

    /// Those for the whole cluster come first.
    ///
    /// @param fragments in lower case
    Stream<Command> find(List<String> fragments) {
        if (!desk.session().connected()) {
            return Stream.empty();
        }
        List<Deed> listed = current.get().stream().filter(Deed::isPossible).toList();
        return ScreenCommand.ALL.stream()
                .filter(command -> isAllowed(command, List.of()))
                .sorted(Comparator.comparing(command -> command.scope() != Scope.CLUSTER))
                .flatMap(command -> matchingTargets(command, fragments)
                        .filter(on -> isAllowed(command, on))
                        .filter(on -> listed.stream().noneMatch(deed -> command.matches(deed, on)))
                        .map(on -> entry(command, on)));
    }

    /// A target whose whole name was typed comes first. Where none exists, the command is still found.
    private Stream<List<String>> matchingTargets(ScreenCommand command, List<String> fragments) {
        String text = lowerCase(command.label(List.of()) + " " + command.entry().label());
        List<String> rest =
                fragments.stream().filter(fragment -> !text.contains(fragment)).toList();
        List<List<String>> all = targets.of(command.scope());
        return (all.isEmpty() ? Stream.of(List.<String>of()) : all.stream())
                .filter(on -> rest.isEmpty() || rest.stream().allMatch(searched(on)::contains))
                .sorted(Comparator.comparing(
                        on -> on.isEmpty() || !fragments.contains(lowerCase(StationName.queueLabel(on.getLast())))));
    }

    private boolean isAllowed(ScreenCommand command, List<String> on) {
        return command.action()
                .map(action -> desk.actions().isOpen(action, on.toArray(String[]::new)))
                .orElse(true);
    }

    /// Beside the label stand the names that it lacks, or else the screen.
    private Command entry(ScreenCommand command, List<String> on) {
        String label = command.label(on);
        String others = on.reversed().stream()
                .filter(name -> !label.contains(StationName.queueLabel(name)))
                .map(StationName::of)
                .collect(Collectors.joining(" · "));
        return new Command(
                command.glyph(),
                label,
                others.isEmpty() ? command.entry().label() : others,
                () -> runner.run(command, on));
    }

    private static String searched(List<String> names) {
        return lowerCase(names.stream().map(StationName::queueLabel).collect(Collectors.joining(" ")));
    }

    private static String lowerCase(String text) {
        return text.toLowerCase(Locale.ROOT);
    }
}
