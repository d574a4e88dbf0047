package dev.stationmaster.engine.ingest;

import dev.stationmaster.engine.error.JetStreamError;
import dev.stationmaster.engine.error.JetStreamErrors;
import dev.stationmaster.engine.message.HeaderBlock;
import dev.stationmaster.engine.message.HeaderBlock.Header;
import dev.stationmaster.engine.message.Message;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// What a publisher says in headers to the stream that takes the message, before apply reads it. What asks for
/// something that this broker's streams cannot do is refused, with the errors that nats-server gives where a stream
/// does
/// not allow it: the publisher relies on it otherwise. What is empty asks for nothing.
/// Source: `processJetStreamMsg` of nats-server 2.15.
final class HeaderCheck {
    private static final String ROLL_UP = "Nats-Rollup";

    /// At the end of the reply subject where messages are published in batches without an answer to each.
    private static final String BATCH_REPLY = ".$FI";

    private HeaderCheck() {}

    /// Why no stream takes the message, null when its headers are fine.
    ///
    /// @param said those of its headers that a stream looks at
    static @Nullable JetStreamError problem(Message message, List<Header> said) {
        if (message.reply().endsWith(BATCH_REPLY)) {
            return JetStreamErrors.BATCH_PUBLISH_IS_DISABLED;
        }
        byte[] headers = message.headers();
        if (headers.length == 0) {
            return null;
        }
        if (!HeaderBlock.isWhole(headers)) {
            return JetStreamErrors.BAD_REQUEST.about("invalid header block of " + headers.length
                    + " bytes: it must start with 'NATS/1.0' and end with an empty line");
        }
        for (Header header : said) {
            JetStreamError problem = header.value().isEmpty() ? null : problem(header.name(), said);
            if (problem != null) {
                return problem;
            }
        }
        return null;
    }

    private static @Nullable JetStreamError problem(String name, List<Header> all) {
        return name.equals("Nats-Expected-Last-Subject-Sequence-Subject")
                        && all.stream().noneMatch(header -> header.name().equals("Nats-Expected-Last-Subject-Sequence"))
                ? JetStreamErrors.MISSING_SEQUENCE_FOR_EXPECTED_LAST_SEQUENCE_PER_SUBJECT
                : null;
    }

    /// Whole headers as apply knows them: without a status, and the words of a roll-up, which clients write in any case
    /// of letters, in lower case. Apply ends a line at any LF, so none may remain but those of a CR LF.
    static byte[] known(byte[] headers, List<Header> said) {
        byte[] plain = HeaderBlock.withoutStatus(
                HeaderBlock.withoutBareLineEnds(BinaryMessageIds.withEncodedCopies(headers, said)));
        return !said.isEmpty() && said.stream().anyMatch(HeaderCheck::isOtherwiseWritten)
                ? HeaderBlock.of(HeaderBlock.exactHeaders(plain).stream()
                        .map(header -> isOtherwiseWritten(header) ? new Header(ROLL_UP, lower(header)) : header)
                        .toList())
                : plain;
    }

    private static boolean isOtherwiseWritten(Header header) {
        return header.name().equals(ROLL_UP)
                && !header.value().equals(lower(header))
                && (lower(header).equals("sub") || lower(header).equals("all"));
    }

    private static String lower(Header header) {
        return header.value().toLowerCase(Locale.ROOT);
    }
}
