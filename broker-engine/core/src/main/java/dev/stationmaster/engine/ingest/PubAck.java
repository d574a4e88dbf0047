package dev.stationmaster.engine.ingest;

import dev.stationmaster.engine.error.JetStreamError;
import dev.stationmaster.engine.error.JetStreamErrors;
import dev.stationmaster.engine.partition.CounterTotal;
import dev.stationmaster.engine.replication.Outcome;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/// What JetStream answers to a published message: `{"stream":"s","seq":1}`. Written by hand: it is made for each
/// message.
final class PubAck {
    private PubAck() {}

    /// The answer, or null where the stream answers nothing.
    ///
    /// @param stream its name; stream names need no escapes in JSON but quotes and backslashes
    /// @param domain of JetStream, `""` for none
    static byte @Nullable [] of(String stream, String domain, Outcome outcome) {
        return switch (outcome) {
            case Outcome.Stored(long sequence) -> stored(stream, domain, sequence, false);
            case Outcome.Duplicate(long original) -> stored(stream, domain, original, true);
            case Outcome.Refused(JetStreamError error) -> refused(stream, error);
            case Outcome.Done(byte[] reply) ->
                reply.length == 0 ? null : counted(stream, domain, CounterTotal.of(reply));
            case Outcome.Unknown(boolean maybeDone, String reason) ->
                refused(stream, maybeDone ? maybeStored(reason) : notStored(reason));
        };
    }

    /// The response to the commit of an atomic batch.
    static byte @Nullable [] ofBatch(String stream, String domain, Outcome outcome, String id, int count) {
        byte[] ack = of(stream, domain, outcome);
        if (ack == null || outcome instanceof Outcome.Refused || outcome instanceof Outcome.Unknown) {
            return ack;
        }
        StringBuilder fields = new StringBuilder("\"batch\":\"");
        escape(fields, id);
        return withFields(ack, fields + "\",\"count\":" + count);
    }

    private static byte[] counted(String stream, String domain, CounterTotal total) {
        return withFields(stored(stream, domain, total.sequence(), false), "\"val\":\"" + total.value() + "\"");
    }

    private static byte[] withFields(byte[] ack, String fields) {
        String unclosed = new String(ack, 0, ack.length - 1, StandardCharsets.UTF_8);
        return (unclosed + "," + fields + "}").getBytes(StandardCharsets.UTF_8);
    }

    /// Who publishes may send it again; `err_code` says so, as for everything that cannot be done just now.
    private static JetStreamError notStored(String reason) {
        JetStreamError now = JetStreamErrors.JETSTREAM_SYSTEM_TEMPORARILY_UNAVAILABLE;
        return new JetStreamError(now.code(), now.errorCode(), "the message was not stored: " + reason);
    }

    /// Like a time-out, which its `code` is: sent again it may be there twice.
    private static JetStreamError maybeStored(String reason) {
        return new JetStreamError(
                504,
                JetStreamErrors.GENERIC_10077.errorCode(),
                "the outcome is unknown, the message may have been stored: " + reason);
    }

    private static byte[] stored(String stream, String domain, long sequence, boolean duplicate) {
        String domainField = domain.isEmpty() ? "" : "\", \"domain\":\"" + escaped(domain);
        String end = duplicate ? ",\"duplicate\": true}" : "}";
        return ("{\"stream\":\"" + escaped(stream) + domainField + "\", \"seq\":" + sequence + end)
                .getBytes(StandardCharsets.UTF_8);
    }

    /// Returns the same string if no character needs an escape, which is the usual case.
    private static String escaped(String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '"' || c == '\\' || c < 0x20) {
                StringBuilder json = new StringBuilder();
                escape(json, text);
                return json.toString();
            }
        }
        return text;
    }

    private static byte[] refused(String stream, JetStreamError error) {
        StringBuilder json = new StringBuilder(128);
        json.append("{\"error\":{\"code\":").append(error.code());
        json.append(",\"err_code\":").append(error.errorCode()).append(",\"description\":\"");
        escape(json, error.description());
        json.append("\"},\"stream\":\"");
        escape(json, stream);
        return json.append("\",\"seq\":0}").toString().getBytes(StandardCharsets.UTF_8);
    }

    private static void escape(StringBuilder json, String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '"' || c == '\\') {
                json.append('\\').append(c);
            } else if (c < 0x20) {
                json.append(String.format("\\u%04x", (int) c));
            } else {
                json.append(c);
            }
        }
    }
}
