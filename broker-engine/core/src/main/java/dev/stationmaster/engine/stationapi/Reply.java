package dev.stationmaster.engine.stationapi;

import tools.jackson.databind.node.JsonNodeFactory;

/// An answer in the form that SDKs know, with the problem that it tells of. Immutable.
///
/// @param text `""` for an empty payload
record Reply(String text, Problem problem) {
    /// For calls that are answered with the reason alone.
    static Reply plain(Problem problem) {
        return new Reply(problem.text(), problem);
    }

    /// For calls that are answered with an object whose `error` is the reason.
    static Reply object(Problem problem) {
        String json = JsonNodeFactory.instance
                .objectNode()
                .put("error", problem.text())
                .toString();
        return new Reply(json, problem);
    }
}
