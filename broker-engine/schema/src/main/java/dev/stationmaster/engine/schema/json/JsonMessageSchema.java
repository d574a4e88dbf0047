package dev.stationmaster.engine.schema.json;

import dev.stationmaster.engine.input.TokenLimit;
import dev.stationmaster.engine.schema.ClientSchema;
import dev.stationmaster.engine.schema.MessageSchema;
import dev.stationmaster.engine.schema.UnreadableException;
import dev.stationmaster.engine.schema.Utf8Payloads;
import dev.stationmaster.engine.schema.Violation;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/// Immutable; each look at a message has a [Judge] of its own.
record JsonMessageSchema(Shape root, Outline outline, boolean isDynamic) implements MessageSchema {
    private static final byte[] NONE = {};

    @Override
    public Optional<Violation> judge(byte[] payload) {
        try {
            return !isDynamic && Glance.surelyFits(outline, payload) ? Optional.empty() : judgeTree(payload);
        } catch (OutOfTime e) {
            return violation("time", "is too complex to validate: exceeded the step, recursion or backtracking limit");
        }
    }

    /// @throws OutOfTime when it takes too long
    Optional<Violation> judgeTree(byte[] payload) {
        Optional<Violation> encoding = Utf8Payloads.check(payload);
        if (encoding.isPresent()) {
            return encoding;
        }
        Optional<String> tooLarge = TokenLimit.violation(payload);
        if (tooLarge.isPresent()) {
            return violation("size", tooLarge.get());
        }
        JsonNode message;
        try {
            message = Library.JSON.readTree(payload);
        } catch (JacksonException e) {
            return violation(
                    "syntax",
                    "is not valid JSON: " + SyntaxComplaint.of(e)
                            + Place.of(e.getLocation()).words());
        }
        if (message.isMissingNode()) {
            return violation("syntax", "is not valid JSON: the payload is empty");
        }
        Fault fault = new Judge(isDynamic, new Effort(payload.length)).check(root, message);
        return fault == null ? Optional.empty() : Optional.of(fault.violation());
    }

    private static Optional<Violation> violation(String rule, String text) {
        return Optional.of(new Violation(rule, "", "the message " + text));
    }

    @Override
    public String readable(byte[] payload) throws UnreadableException {
        UnreadableException.checkTokens(TokenLimit.violation(payload));
        try {
            if (Library.JSON.readTree(payload).isMissingNode()) {
                throw new UnreadableException("the message is empty", 0);
            }
        } catch (JacksonException e) {
            int position = e.getLocation() == null ? -1 : (int) e.getLocation().getByteOffset();
            throw new UnreadableException("the message is not valid JSON: " + SyntaxComplaint.of(e), position);
        }
        return new String(payload, StandardCharsets.UTF_8);
    }

    @Override
    public ClientSchema forClients(String name, int version) {
        return new ClientSchema(new ClientText(root).write(), "", NONE);
    }

    @Override
    public List<String> messages() {
        return List.of();
    }
}
