package dev.stationmaster.desktop.cli;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/// The other spellings of commands and options. They apply to every command that has one of the names, and never
/// replace a name that it declares.
final class Aliases {

    /// In each list, the first one is the name for a new command.
    static final List<List<String>> VERBS = List.of(
            List.of("ls", "list"),
            List.of("info", "show", "describe", "inspect"),
            List.of("create", "add"),
            List.of("edit", "update"),
            List.of("rm", "delete", "remove", "del", "drop"));

    static final List<List<String>> OPTIONS = List.of(
            List.of("--count", "--limit"), List.of("--from", "--since"), List.of("--filter", "--where", "--grep"));

    /// A command has at most one option of a flag.
    static final Map<String, List<String>> SHORT_FLAGS = Map.of(
            "-a", List.of("--all"),
            "-d", List.of("--detach"),
            "-f", List.of("--file", "--follow"),
            "-g", List.of("--group"),
            "-H", List.of("--header"),
            "-n", List.of("--count", "--limit"),
            "-o", List.of("--to"),
            "-s", List.of("--station"),
            "-u", List.of("--user"),
            "-y", List.of("--yes"));

    /// Of the commands of the first level.
    static final Map<String, String> COMMANDS =
            Map.of("send", "produce", "publish", "produce", "pub", "produce", "dlq", "dls", "dead-letters", "dls");

    /// These options mean something else than their synonyms: a number of copies, and a node.
    private static final Set<String> WITHOUT_SYNONYMS = Set.of("produce --count", "recover --from");

    private Aliases() {}

    /// The declared name of the subcommand that is meant.
    static Optional<String> subcommand(CommandSpec group, String typed) {
        Set<String> declared = group.subcommands().keySet();
        if (declared.contains(typed)) {
            return Optional.of(typed);
        }
        return group.parent() == null
                ? Optional.empty()
                : synonyms(VERBS, typed).filter(declared::contains).findFirst();
    }

    /// The declared option that is meant.
    static Optional<OptionSpec> option(CommandSpec command, String typed) {
        Map<String, OptionSpec> declared = command.optionsMap();
        return Stream.of(
                        Stream.of(typed),
                        SHORT_FLAGS.getOrDefault(typed, List.of()).stream(),
                        synonyms(OPTIONS, typed)
                                .filter(name -> !WITHOUT_SYNONYMS.contains(command.name() + " " + name)))
                .flatMap(Function.identity())
                .map(declared::get)
                .filter(Objects::nonNull)
                .findFirst();
    }

    /// The declared names of an option, after its short flag.
    static List<String> names(OptionSpec option) {
        Stream<String> flag = SHORT_FLAGS.keySet().stream()
                .filter(typed -> option(option.command(), typed).equals(Optional.of(option)));
        return Stream.concat(flag, Stream.of(option.names())).distinct().toList();
    }

    /// The other names under which a command is found.
    static List<String> of(CommandSpec command) {
        CommandSpec group = command.parent();
        if (group == null) {
            return List.of();
        }
        Stream<String> candidates = group.parent() == null
                ? COMMANDS.keySet().stream()
                        .filter(typed -> command.name().equals(COMMANDS.get(typed)))
                        .sorted()
                : VERBS.stream()
                        .flatMap(List::stream)
                        .filter(typed -> subcommand(group, typed)
                                .filter(command.names()::contains)
                                .isPresent());
        return Stream.concat(Stream.of(command.aliases()), candidates)
                .filter(name -> !name.equals(command.name()))
                .distinct()
                .toList();
    }

    /// An option's name with its synonyms and short flags.
    static List<String> spellings(String name) {
        Stream<String> flags = SHORT_FLAGS.entrySet().stream()
                .filter(flag -> flag.getValue().contains(name))
                .map(Map.Entry::getKey);
        return Stream.concat(Stream.concat(Stream.of(name), synonyms(OPTIONS, name)), flags)
                .toList();
    }

    private static Stream<String> synonyms(List<List<String>> sets, String name) {
        return sets.stream().filter(names -> names.contains(name)).flatMap(List::stream);
    }
}
