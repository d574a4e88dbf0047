package dev.stationmaster.engine.schema.protobuf;

import dev.stationmaster.engine.schema.Violation;

/// Ends the walk over a message that does not fit. On its way out each message adds the field that it was in.
final class Misfit extends Exception {
    private static final long serialVersionUID = 1;

    private final String rule;
    private final String problem;
    private final int position;
    private String field;

    /// @param field the one at fault, `""` for the message that is being read
    /// @param problem what follows the name of the field or message in a sentence
    Misfit(String rule, String field, String problem, int position) {
        super(problem, null, false, false);
        this.rule = rule;
        this.field = field;
        this.problem = problem;
        this.position = position;
    }

    int position() {
        return position;
    }

    Misfit within(String outer) {
        field = field.isEmpty() ? outer : outer + "." + field;
        return this;
    }

    Violation violation() {
        return new Violation(rule, field, (field.isEmpty() ? "the message" : field) + " " + problem);
    }
}
