package dev.stationmaster.desktop.cli;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/// Rewrites arguments to the form that the commands declare: global options follow the subcommand, `help` and
/// `version` become options, and [Aliases] become declared names. Values and operands are never changed.
final class Grammar {

    /// The options of [Common] and [Remote] that take a value, which may precede the subcommand.
    static final Set<String> GLOBAL_OPTIONS =
            Set.of("--data", "--cluster", "--api", "--user", "-u", "--password", "--tls-ca", "--tls-cert", "--tls-key");

    private static final String PASSWORD_STDIN = "--password-stdin";
    static final Set<String> GLOBAL_FLAGS = Set.of("--json", PASSWORD_STDIN);

    private Grammar() {}

    /// Puts the name of the command first. Loads no command, so that it costs a start nothing.
    static List<String> commandFirst(List<String> arguments) {
        int globals = globalsAtStart(arguments);
        List<String> rest = new ArrayList<>(arguments.subList(globals, arguments.size()));
        if (rest.isEmpty()) {
            return arguments;
        }
        String first = rest.getFirst();
        if (first.equals("version") || first.equals("-v")) {
            rest.set(0, "--version");
        } else if (first.equals("help")) {
            rest.removeFirst();
            rest.add(namesAtStart(rest), "--help");
            return commandFirst(rest);
        } else {
            rest.set(0, Aliases.COMMANDS.getOrDefault(first, first));
        }
        if (!rest.getFirst().startsWith("-")) {
            // What follows the first operand of `run` belongs to the user's program.
            rest.addAll(first.equals("run") ? 1 : namesAtStart(rest), arguments.subList(0, globals));
        }
        return rest;
    }

    /// How many of the first arguments are global options and their values.
    static int globalsAtStart(List<String> arguments) {
        int at = 0;
        while (at < arguments.size()) {
            String argument = arguments.get(at);
            if (GLOBAL_OPTIONS.contains(argument)) {
                at += 2;
            } else if (GLOBAL_FLAGS.contains(argument) || GLOBAL_OPTIONS.contains(optionName(argument))) {
                at++;
            } else {
                break;
            }
        }
        return Math.min(at, arguments.size());
    }

    private static int namesAtStart(List<String> arguments) {
        int count = 0;
        while (count < arguments.size() && !arguments.get(count).startsWith("-")) {
            count++;
        }
        return count;
    }

    /// @param arguments as returned by [#commandFirst]
    /// @throws ParameterException for an unknown subcommand
    static List<String> resolve(CommandSpec program, List<String> arguments) {
        List<String> resolved = new ArrayList<>();
        List<String> globals = new ArrayList<>();
        List<String> rest = arguments;
        CommandSpec command = program;
        boolean isPlural = false;
        while (!command.subcommands().isEmpty()) {
            int count = globalsAtStart(rest);
            globals.addAll(rest.subList(0, count));
            rest = rest.subList(count, rest.size());
            boolean hasName = namesAtStart(rest) > 0;
            if (!hasName && !(isPlural && command.subcommands().containsKey("ls"))) {
                break;
            }
            String typed = hasName ? rest.getFirst() : "ls";
            List<String> following = hasName ? rest.subList(1, rest.size()) : rest;
            Optional<String> name = Aliases.subcommand(command, typed);
            isPlural = name.isEmpty() && isPluralOfNoun(command, typed);
            if (typed.equals("help")) {
                rest = Stream.concat(following.stream(), Stream.of("--help")).toList();
            } else if (name.isPresent() || isPlural) {
                resolved.add(name.orElse(typed.substring(0, typed.length() - 1)));
                command = Objects.requireNonNull(command.subcommands().get(resolved.getLast()))
                        .getCommandSpec();
                rest = following;
            } else if (command.positionalParameters().isEmpty()) {
                throw new ParameterException(command.commandLine(), Suggestions.unknownSubcommand(command, rest));
            } else {
                break;
            }
        }
        // A group has no options, and reports the missing subcommand.
        if (!(command.userObject() instanceof CommandGroup)) {
            resolved.addAll(resolveOptions(command, globals));
        }
        resolved.addAll(resolveOptions(command, rest));
        return resolved;
    }

    private static boolean isPluralOfNoun(CommandSpec group, String typed) {
        CommandLine noun = group.subcommands().get(typed.replaceFirst("s$", ""));
        return noun != null && !noun.getSubcommands().isEmpty();
    }

    static List<String> resolveOptions(CommandSpec command, List<String> arguments) {
        boolean passesOn = command.positionalParameters().stream().anyMatch(each -> each.parameterConsumer() != null);
        List<String> resolved = new ArrayList<>();
        Iterator<String> rest = arguments.iterator();
        while (rest.hasNext()) {
            String typed = rest.next();
            if (typed.equals("--") || (passesOn && !typed.startsWith("-"))) {
                resolved.add(typed);
                rest.forEachRemaining(resolved::add);
                break;
            }
            String argument = withSeparator(command, typed);
            String name = optionName(argument);
            OptionSpec option = Aliases.option(command, name).orElse(null);
            if (option == null) {
                resolved.add(typed);
                continue;
            }
            resolved.add(
                    command.optionsMap().containsKey(name)
                            ? argument
                            : option.longestName() + argument.substring(name.length()));
            if (name.equals(argument) && option.arity().min() > 0 && rest.hasNext()) {
                resolved.add(rest.next());
            }
        }
        return resolved;
    }

    /// Spells out `-n5` and `--password-stdin`.
    private static String withSeparator(CommandSpec command, String argument) {
        if (argument.equals(PASSWORD_STDIN) && !command.optionsMap().containsKey(argument)) {
            return "--password=-";
        }
        return argument.matches("-n[0-9]+") ? "-n=" + argument.substring(2) : argument;
    }

    static String optionName(String argument) {
        int equals = argument.indexOf('=');
        return equals < 0 ? argument : argument.substring(0, equals);
    }
}
