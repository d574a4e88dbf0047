package dev.stationmaster.engine.bench;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/// What a temporary cluster adds to a user's command. nats-server has no counterpart.
final class RunWork implements Work {
    private static final String SECONDS = "run -- true, s";

    @Override
    public String name() {
        return "run";
    }

    @Override
    public String what() {
        return "from the start of run -- true to its exit";
    }

    @Override
    public List<Bar> bars() {
        return List.of();
    }

    @Override
    public List<Headline> headlines() {
        return List.of(new Headline(SECONDS, "`run -- true` (s)"));
    }

    @Override
    public Map<String, Double> round(Lab lab, ServerKind kind) throws Exception {
        lab.stopShared();
        Path program = lab.options().program(kind);
        return ServerKind.isStationmaster(program)
                ? Map.of(SECONDS, TimedCommand.run(program, "run", "--", "true"))
                : Map.of();
    }
}
