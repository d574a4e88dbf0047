package dev.stationmaster.desktop.action;

import dev.stationmaster.desktop.cli.WindowsCommand;
import dev.stationmaster.desktop.i18n.GroupAdvice;
import dev.stationmaster.metadata.OperatingSystem;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Builds a `stationmaster` command for this system's shell in which no value is read as shell syntax or as an option.
public final class CommandText {
    private static final String END_OF_OPTIONS = "--";
    /// zsh expands a leading `=`.
    private static final Pattern SAFE = Pattern.compile("(?!=)[A-Za-z0-9_./:@%+=,-]+");

    private final List<String> subcommand = new ArrayList<>(List.of("stationmaster"));
    private final List<String> operands = new ArrayList<>();
    private final List<String> options = new ArrayList<>();

    CommandText() {}

    /// @param clusterOptions pairs of name and value that select the cluster
    public static String of(GroupAdvice.Command suggested, List<String> clusterOptions) {
        CommandText command = new CommandText();
        suggested.subcommand().forEach(command::addSubcommand);
        suggested.operands().forEach(command::addOperand);
        suggested.options().forEach(command::addOption);
        for (int i = 0; i < clusterOptions.size(); i += 2) {
            command.addOption(clusterOptions.get(i), clusterOptions.get(i + 1));
        }
        return command.toString();
    }

    /// @param arguments in their final order
    /// @param clusterOptions pairs of name and value that select the cluster
    public static String of(List<String> arguments, List<String> clusterOptions) {
        CommandText command = new CommandText();
        arguments.forEach(command::addSubcommand);
        for (int i = 0; i < clusterOptions.size(); i += 2) {
            command.addOption(clusterOptions.get(i), clusterOptions.get(i + 1));
        }
        return command.toString();
    }

    void addSubcommand(String name) {
        subcommand.add(name);
    }

    void addOperand(String value) {
        operands.add(value);
    }

    /// @param option `--name` or `--name=value`
    void addOption(String option) {
        options.add(option);
    }

    void addOption(String name, String value) {
        options.addAll(value.startsWith("-") ? List.of(name + "=" + value) : List.of(name, value));
    }

    /// Adds options and operands; everything after a `--` is an operand.
    void addArguments(List<String> arguments) {
        boolean onlyOperands = false;
        for (String argument : arguments) {
            if (onlyOperands || !argument.startsWith(END_OF_OPTIONS)) {
                addOperand(argument);
            } else if (argument.equals(END_OF_OPTIONS)) {
                onlyOperands = true;
            } else {
                addOption(argument);
            }
        }
    }

    @Override
    public String toString() {
        List<String> all = new ArrayList<>(subcommand);
        if (operands.stream().anyMatch(operand -> operand.startsWith("-"))) {
            all.addAll(options);
            all.add(END_OF_OPTIONS);
            all.addAll(operands);
        } else {
            all.addAll(operands);
            all.addAll(options);
        }
        return OperatingSystem.current() == OperatingSystem.WINDOWS
                ? WindowsCommand.of(all)
                : all.stream().map(CommandText::quoted).collect(Collectors.joining(" "));
    }

    private static String quoted(String argument) {
        return SAFE.matcher(argument).matches() ? argument : "'" + argument.replace("'", "'\\''") + "'";
    }
}
