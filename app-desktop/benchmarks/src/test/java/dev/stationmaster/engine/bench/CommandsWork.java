package dev.stationmaster.engine.bench;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// How long a user waits for a short command. nats-server has no counterpart.
final class CommandsWork implements Work {
    private static final List<String> COMMANDS = List.of("--version", "status", "produce");

    @Override
    public String name() {
        return "commands";
    }

    @Override
    public String what() {
        return "from the start of a command's process to its exit, beside a cluster of one node";
    }

    @Override
    public List<Bar> bars() {
        return COMMANDS.stream()
                .map(command -> Bar.atMost(figureOf(command), Bar.NONE, 0.5))
                .toList();
    }

    @Override
    public List<Headline> headlines() {
        return COMMANDS.stream()
                .map(command -> new Headline(figureOf(command), "`" + command + "` (s)"))
                .toList();
    }

    @Override
    public Map<String, Double> round(Lab lab, ServerKind kind) throws Exception {
        Path program = lab.options().program(kind);
        Map<String, Double> figures = new LinkedHashMap<>();
        if (ServerKind.isStationmaster(program)) {
            String data = lab.sharedUp(kind, 1).up().orElseThrow().data().toString();
            figures.put(figureOf("--version"), TimedCommand.run(program, "--version"));
            figures.put(figureOf("status"), TimedCommand.run(program, "status", "--data", data));
            figures.put(
                    figureOf("produce"), TimedCommand.run(program, "produce", "greetings", "hello", "--data", data));
        }
        return figures;
    }

    private static String figureOf(String command) {
        return command + ", s";
    }
}
