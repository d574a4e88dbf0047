package dev.stationmaster.desktop.cli;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.ArgGroupSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/// The layout that `--help`, the man pages and the reference page share: a short synopsis, and a command's own options
/// apart from the common ones.
final class CommandHelp {
    static final List<Map.Entry<Integer, String>> EXIT_CODES = List.of(
            Map.entry(0, "Success."),
            Map.entry(1, "The command failed."),
            Map.entry(2, "Invalid usage, or a destructive command was run without --yes."),
            Map.entry(3, "A port is already in use."),
            Map.entry(4, "The data directory is in use by another process."));

    private static final int WIDTH = 100;
    private static final int OPTION_WIDTH = 32;

    private CommandHelp() {}

    static void install(CommandLine program) {
        Map<String, IHelpSectionRenderer> sections = new LinkedHashMap<>(program.getHelpSectionMap());
        sections.put(
                UsageMessageSpec.SECTION_KEY_SYNOPSIS, help -> String.format("%s%n%n", synopsis(help.commandSpec())));
        sections.put(UsageMessageSpec.SECTION_KEY_PARAMETER_LIST, help -> section("Arguments", help.parameterList()));
        sections.put(
                UsageMessageSpec.SECTION_KEY_OPTION_LIST,
                help -> section("Options", options(help, false)) + section("Common options", options(help, true)));
        sections.put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING, _ -> "");
        sections.put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, help -> section("Commands", help.commandList()));
        program.setHelpSectionMap(sections).setUsageHelpWidth(WIDTH).setUsageHelpLongOptionsMaxWidth(OPTION_WIDTH);
    }

    /// Names the arguments and the required options, such as `stationmaster group info GROUP --station=NAME [options]`.
    static String synopsis(CommandSpec command) {
        if (command.userObject() instanceof RunCommand) {
            // Options after the program's name are the program's.
            return command.qualifiedName() + " [options] -- COMMAND...";
        }
        List<String> parts = new ArrayList<>(List.of(command.qualifiedName()));
        if (!command.subcommands().isEmpty()) {
            parts.add("COMMAND");
        }
        command.positionalParameters().forEach(argument -> parts.add(label(argument)));
        command.options().stream()
                .filter(option -> option.required() && option.group() == null)
                .forEach(option -> parts.add(label(option)));
        for (ArgGroupSpec group : command.argGroups()) {
            parts.add(group.options().stream().map(CommandHelp::label).collect(Collectors.joining(" | ", "(", ")")));
        }
        parts.add("[options]");
        return String.join(" ", parts);
    }

    static String label(OptionSpec option) {
        String names = String.join(", ", option.names());
        if (option.arity().max() == 0) {
            return names;
        }
        return option.arity().min() == 0 ? names + "[=" + option.paramLabel() + "]" : names + "=" + option.paramLabel();
    }

    static String label(PositionalParamSpec argument) {
        String label = argument.paramLabel() + (argument.arity().max() > 1 ? "..." : "");
        return argument.arity().min() == 0 ? "[" + label + "]" : label;
    }

    /// Help, version, and the options of [Common] and [Remote].
    static boolean isCommon(OptionSpec option) {
        return option.usageHelp()
                || option.versionHelp()
                || (option.userObject() instanceof Field field
                        && (field.getDeclaringClass() == Common.class || field.getDeclaringClass() == Remote.class));
    }

    private static String options(Help help, boolean common) {
        List<OptionSpec> options = help.commandSpec().options().stream()
                .filter(option -> !option.hidden() && isCommon(option) == common)
                .toList();
        return options.isEmpty() ? "" : help.optionListExcludingGroups(options);
    }

    private static String section(String heading, String body) {
        return body.isEmpty() ? "" : String.format("%n%s:%n%s", heading, body);
    }
}
