package dev.stationmaster.engine.session;

import dev.stationmaster.engine.message.HeaderBlock;
import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.subject.SubjectPattern;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Message tracing (ADR-41) is not supported. A client that asks for a trace gets one that consists of this error.
final class TraceRequests {
    private static final byte[] REFUSAL = """
            {"server":{},"request":{},"events":[{"type":"in","kind":0,\
            "error":"message tracing is not supported by this broker"}]}""".getBytes(StandardCharsets.UTF_8);

    private static final Set<String> ONLY_TRACED = Set.of("1", "true", "on");

    private TraceRequests() {}

    /// Whether these headers ask for a trace without delivery.
    static boolean isTraceOnly(byte[] headers) {
        @Nullable String only = headers.length == 0 ? null : HeaderBlock.value(headers, "Nats-Trace-Only");
        return only != null && ONLY_TRACED.contains(only.toLowerCase(Locale.ROOT));
    }

    /// The message to publish to the trace destination in these headers; null if they have no valid one.
    static @Nullable Message refusal(byte[] headers) {
        @Nullable String destination = headers.length == 0 ? null : HeaderBlock.value(headers, "Nats-Trace-Dest");
        if (destination == null || !SubjectPattern.isValidSubject(destination)) {
            return null;
        }
        return new Message(destination, "", new byte[0], REFUSAL);
    }
}
