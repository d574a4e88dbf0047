package dev.stationmaster.desktop.cli;

import dev.stationmaster.testing.ApiBaseline;
import java.io.IOException;
import java.lang.invoke.MethodType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/// Compares commands, options and positional arguments with their baseline.
class CommandLineBaselineTest {
    private final List<String> lines = new ArrayList<>();

    @Test
    void commandLineKeepsItsBaseline() throws IOException {
        addCommand("stationmaster", new CommandLine(new CommandLineMain()).getCommandSpec());
        ApiBaseline.in("app-desktop/cli/src/test/baselines/cli.txt").assertKeptBy(lines);
    }

    /// Required arguments are part of the command's line, because a new one breaks existing scripts.
    private void addCommand(String name, CommandSpec command) {
        String required = command.args().stream()
                .filter(ArgSpec::required)
                .map(argument -> names(argument).getFirst())
                .sorted()
                .collect(Collectors.joining(" "));
        lines.add(required.isEmpty() ? name : name + " requires " + required);
        for (ArgSpec argument : command.args()) {
            names(argument).forEach(each -> addArgument(name + " " + each, argument));
        }
        String prefix = command.parent() == null ? "" : name + " ";
        command.subcommands().forEach((alias, subcommand) -> addCommand(prefix + alias, subcommand.getCommandSpec()));
    }

    private static List<String> names(ArgSpec argument) {
        return argument instanceof OptionSpec option
                ? List.of(option.names())
                : List.of("[" + ((PositionalParamSpec) argument).index().min() + "]");
    }

    private void addArgument(String name, ArgSpec argument) {
        if (argument.arity().max() == 0) {
            lines.add(name);
            return;
        }
        String type = Arrays.stream(argument.auxiliaryTypes())
                .map(CommandLineBaselineTest::typeName)
                .collect(Collectors.joining("="));
        String arity = argument.arity().toString();
        lines.add(name + " " + type + (arity.equals("1") ? "" : " " + arity)
                + (argument.isMultiValue() ? " repeatable" : ""));
        for (Class<?> each : argument.auxiliaryTypes()) {
            if (each.isEnum()) {
                for (Object value : each.getEnumConstants()) {
                    lines.add(name + " = " + ((Enum<?>) value).name().toLowerCase(Locale.ROOT));
                }
            }
        }
    }

    /// A user cannot tell `int` from `Integer`, and does not see the name of an enum.
    private static String typeName(Class<?> type) {
        if (type == KeyValue.class) {
            return "String=String";
        }
        return type.isEnum()
                ? "enum"
                : MethodType.methodType(type).wrap().returnType().getSimpleName();
    }
}
