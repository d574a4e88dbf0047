package dev.stationmaster.gateway.rest;

import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.broker.TimingHeaders;
import dev.stationmaster.gateway.http.Headers;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Turns the headers of a request into those of a message: end-to-end ones, under canonical names, without
/// anything that would show the caller's credentials to consumers.
final class MessageHeaders {
    /// Credentials, and what is said of the body as it came.
    private static final Set<String> NEVER = Set.of(
            "authorization",
            "proxy-authorization",
            "transfer-encoding",
            "content-length",
            "content-encoding",
            "msg-id",
            "idempotency-key");

    private static final Set<String> UNSAFE =
            Set.of("cookie", "connection", "keep-alive", "te", "trailer", "upgrade", "expect");

    /// Headers of a trace, which its readers look up by the very names of the W3C.
    private static final Set<String> LOWER_CASE = Set.of("traceparent", "tracestate", "baggage");

    /// Headers that the brokers read, and whose spelling is not the canonical one.
    private static final Map<String, String> EXACT =
            Map.of("nats-ttl", TimingHeaders.TTL, "nats-schedule-ttl", TimingHeaders.SCHEDULE_TTL);

    private final List<String> forwarded;

    /// @param forwarded as in [RestSettings#forwardedHeaders]
    MessageHeaders(List<String> forwarded) {
        this.forwarded = List.copyOf(forwarded);
    }

    /// @throws Refusal `INVALID` for a name that is reserved
    List<Map.Entry<String, String>> of(Headers request) {
        List<Map.Entry<String, String>> headers = new ArrayList<>();
        for (Map.Entry<String, String> header : request.entries()) {
            String name = header.getKey().toLowerCase(Locale.ROOT);
            if (name.startsWith("$memphis")) {
                throw Refusal.invalid(
                        "header " + header.getKey() + " is reserved: header names must not start with $memphis");
            }
            if (isForwarded(name)) {
                headers.add(Map.entry(
                        LOWER_CASE.contains(name) ? name : EXACT.getOrDefault(name, canonical(name)),
                        header.getValue()));
            }
        }
        return headers;
    }

    private boolean isForwarded(String name) {
        if (NEVER.contains(name) || name.startsWith("x-memphis-")) {
            return false;
        }
        return switch (forwarded.getFirst()) {
            case "all" -> true;
            case "safe" -> !UNSAFE.contains(name) && !name.startsWith("proxy-");
            case "none" -> false;
            default -> forwarded.contains(name);
        };
    }

    /// Id for deduplication, under either of its names.
    static Optional<String> messageId(Headers request) {
        return request.first("msg-id")
                .or(() -> request.first("Idempotency-Key"))
                .map(String::strip)
                .filter(id -> !id.isEmpty());
    }

    /// `content-type` → `Content-Type`.
    private static String canonical(String name) {
        StringBuilder canonical = new StringBuilder(name);
        boolean atStart = true;
        for (int i = 0; i < name.length(); i++) {
            if (atStart) {
                canonical.setCharAt(i, Character.toUpperCase(name.charAt(i)));
            }
            atStart = name.charAt(i) == '-';
        }
        return canonical.toString();
    }
}
