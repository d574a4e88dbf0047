package dev.stationmaster.engine.monitor;

import tools.jackson.databind.node.ObjectNode;

/// Builds the response of one path. Thread-safe.
@FunctionalInterface
interface Page {
    Answer answer(Query query);

    record Answer(int status, ObjectNode json) {
        static Answer ok(ObjectNode json) {
            return new Answer(200, json);
        }
    }
}
