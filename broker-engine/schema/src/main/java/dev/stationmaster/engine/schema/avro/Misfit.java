package dev.stationmaster.engine.schema.avro;

import dev.stationmaster.engine.schema.Violation;

/// What does not fit, as seen from the value that is looked at.
///
/// @param field path from there, `""` for itself
/// @param problem what follows its name in a sentence
record Misfit(String rule, String field, String problem) {
    Misfit within(String outer) {
        String joint = field.isEmpty() || field.startsWith("[") ? "" : ".";
        return new Misfit(rule, outer + joint + field, problem);
    }

    Violation violation() {
        return new Violation(rule, field, (field.isEmpty() ? "the message" : field) + " " + problem);
    }
}
