package dev.stationmaster.engine.schema;

/// Why a message does not fit a schema.
///
/// @param rule one word: `type`, `required`, `maximum`, …, as the schema's language calls it
/// @param field path of the value at fault, as `order.lines[2].amount`; `""` for the message itself
/// @param text one sentence without a full stop, for people: "amount must be a number, found a string"
public record Violation(String rule, String field, String text) {}
