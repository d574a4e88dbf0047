package dev.stationmaster.desktop.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Stack;
import picocli.CommandLine.IParameterConsumer;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/// For options whose value may start with a dash. Without it, picocli reads the edit `-hash` or the password `-Very`
/// as the option `-h` or `-V`.
final class VerbatimValue implements IParameterConsumer {
    @Override
    public void consumeParameters(Stack<String> arguments, ArgSpec option, CommandSpec command) {
        String name = ((OptionSpec) option).longestName();
        if (arguments.isEmpty() || command.optionsMap().containsKey(arguments.peek())) {
            throw new ParameterException(command.commandLine(), "Missing value for option '" + name + "'");
        }
        if (option.isMultiValue()) {
            List<String> previous = option.getValue();
            List<String> values = previous == null ? new ArrayList<>() : new ArrayList<>(previous);
            values.add(arguments.pop());
            option.setValue(values);
        } else if (option.getValue() == null) {
            option.setValue(arguments.pop());
        } else {
            throw new ParameterException(command.commandLine(), "Option '" + name + "' can be given only once");
        }
    }
}
