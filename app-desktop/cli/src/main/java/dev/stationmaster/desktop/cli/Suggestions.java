package dev.stationmaster.desktop.cli;

import dev.stationmaster.engine.input.Spelling;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/// Says what was probably meant by a name that does not exist.
final class Suggestions {
    private static final int SHOWN_MAX = 3;

    /// Commands of other tools that have no single counterpart, or one that behaves differently.
    private static final Map<String, List<String>> FOREIGN_COMMANDS = Map.ofEntries(
            Map.entry("import", List.of("replay --file FILE", "definitions apply FILE", "restore FILE")),
            Map.entry("start", List.of("up")),
            Map.entry("stop", List.of("down")),
            Map.entry("ps", List.of("status")),
            Map.entry("health", List.of("status")),
            Map.entry("cluster", List.of("status", "node")),
            Map.entry("sub", List.of("tail", "consume")),
            Map.entry("subscribe", List.of("tail", "consume")),
            Map.entry("read", List.of("search", "tail", "consume")),
            Map.entry("queue", List.of("station")),
            Map.entry("stream", List.of("station")),
            Map.entry("consumer", List.of("group", "consume")),
            Map.entry("lag", List.of("group ls")),
            Map.entry("webhook", List.of("notify")),
            Map.entry("get", List.of("info", "show", "ls")),
            Map.entry("retry", List.of("resend")),
            Map.entry("redrive", List.of("resend")),
            Map.entry("replay", List.of("resend")));

    private static final Map<String, List<String>> FOREIGN_OPTIONS = Map.of(
            "--force", List.of("--yes"),
            "-f", List.of("--yes"),
            "--format", List.of("--json"),
            "--output", List.of("--to", "--json"),
            "-o", List.of("--json"),
            "--server", List.of("--api"),
            "--url", List.of("--api"),
            "--context", List.of("--cluster"),
            "--profile", List.of("--cluster"),
            "-p", List.of("--partition", "--partitions", "--password"));

    private Suggestions() {}

    /// The names that differ from the typed one by a typo or by case, the closest first.
    static List<String> similar(String typed, Collection<String> names) {
        String lower = typed.toLowerCase(Locale.ROOT);
        return names.stream()
                .filter(name -> Spelling.isClose(lower, name.toLowerCase(Locale.ROOT)))
                .distinct()
                .sorted(Comparator.comparingInt(name -> Spelling.distance(lower, name.toLowerCase(Locale.ROOT))))
                .limit(SHOWN_MAX)
                .toList();
    }

    /// `. Did you mean 'a' or 'b'?`, or `""` without names.
    static String didYouMean(List<String> names) {
        return names.isEmpty()
                ? ""
                : names.stream()
                        .distinct()
                        .limit(SHOWN_MAX)
                        .collect(Collectors.joining("' or '", ". Did you mean '", "'?"));
    }

    /// @param arguments from the unknown one on
    static String unknownSubcommand(CommandSpec group, List<String> arguments) {
        String typed = arguments.getFirst();
        List<String> meant =
                FOREIGN_COMMANDS
                        .getOrDefault(typed, FOREIGN_COMMANDS.getOrDefault(typed.replaceFirst("s$", ""), List.of()))
                        .stream()
                        .filter(command -> group.subcommands().containsKey(command.split(" ", 2)[0]))
                        .toList();
        if (meant.isEmpty()) {
            meant = elsewhere(group, arguments);
        }
        if (meant.isEmpty()) {
            meant = nearCommands(group, typed);
        }
        return "Unknown subcommand '" + typed + "'"
                + (meant.isEmpty() ? ". " + CommandGroup.expected(group.commandLine()) : didYouMean(meant));
    }

    /// `station create` for `create station` or `purge`, and `tail` for `station tail`.
    private static List<String> elsewhere(CommandSpec group, List<String> arguments) {
        String verb = arguments.getFirst();
        if (group.parent() != null) {
            String name = Aliases.COMMANDS.getOrDefault(verb, verb);
            return CommandLineMain.isCommand(name) && !name.equals(group.name())
                    ? List.of(CommandLineMain.NAME + " " + name)
                    : List.of();
        }
        String noun = arguments.size() > 1 ? arguments.get(1) : "";
        List<String> all = new ArrayList<>();
        for (CommandLine candidate : group.subcommands().values()) {
            String name = candidate.getCommandName();
            Optional<String> found =
                    Aliases.subcommand(candidate.getCommandSpec(), verb).map(declared -> name + " " + declared);
            if (found.isPresent() && (noun.equals(name) || noun.equals(name + "s"))) {
                return List.of(found.get());
            }
            found.ifPresent(all::add);
        }
        return all;
    }

    private static List<String> nearCommands(CommandSpec group, String typed) {
        List<String> names = new ArrayList<>(group.subcommands().keySet());
        group.subcommands().values().forEach(command -> names.addAll(Aliases.of(command.getCommandSpec())));
        if (group.parent() == null) {
            names.addAll(List.of("help", "version"));
        }
        return near(typed, names);
    }

    static String unknownOption(CommandSpec command, String argument) {
        String typed = Grammar.optionName(argument);
        String unknown = "Unknown option '" + typed + "'";
        if (!command.subcommands().isEmpty()) {
            return unknown + ". Options follow the subcommand";
        }
        if (Grammar.GLOBAL_OPTIONS.contains(typed) && command.findOption("--api") == null) {
            return unknown + ": this command acts on this machine only";
        }
        Optional<String> operand = command.positionalParameters().stream()
                .map(PositionalParamSpec::paramLabel)
                .filter(label ->
                        Aliases.spellings("--" + label.toLowerCase(Locale.ROOT)).contains(typed))
                .findFirst();
        if (operand.isPresent()) {
            return unknown + ". " + operand.get() + " is an argument: " + CommandHelp.synopsis(command);
        }
        List<String> names = command.options().stream()
                .filter(option -> !option.hidden())
                .map(OptionSpec::longestName)
                .toList();
        List<String> meant = FOREIGN_OPTIONS.getOrDefault(typed, List.of()).stream()
                .filter(names::contains)
                .toList();
        return unknown + didYouMean(meant.isEmpty() ? near(typed.replaceFirst("^-+", "--"), names) : meant);
    }

    /// Names with a typo, or else those that the typed one abbreviates.
    private static List<String> near(String typed, List<String> names) {
        List<String> similar = similar(typed, names);
        return !similar.isEmpty() || typed.replace("-", "").length() < 3
                ? similar
                : names.stream().filter(name -> name.startsWith(typed)).toList();
    }
}
