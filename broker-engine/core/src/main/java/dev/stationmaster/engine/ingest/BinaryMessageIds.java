package dev.stationmaster.engine.ingest;

import dev.stationmaster.engine.message.HeaderBlock;
import dev.stationmaster.engine.message.HeaderBlock.Header;
import dev.stationmaster.engine.message.HeaderText;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;

/// Keeps message IDs apart that are not plain text.
///
/// Apply reads an ID as trimmed UTF-8, from the first header of its name in any case. An ID that would lose bytes that
/// way gets a copy in Base64 in front of it, under its name in upper case. Replicas of every release then decide alike,
/// and consumers still find the original. The ID of a message with a topic gets a copy that includes the topic.
public final class BinaryMessageIds {
    private static final String PREFIX = "binary-id:";
    private static final String SCOPED_PREFIX = "topic-id:";
    private static final String EXPECTED = "Nats-Expected-Last-Msg-Id";

    private BinaryMessageIds() {}

    /// @param said those of the headers that a stream looks at
    static byte[] withEncodedCopies(byte[] headers, List<Header> said) {
        if (!mayNeedChange(said)) {
            return headers;
        }
        List<Header> changed = new ArrayList<>();
        for (Header header : HeaderBlock.exactHeaders(headers)) {
            if (isId(header.name()) && !isPlain(header.value())) {
                String name = header.name().equals(EXPECTED)
                        ? EXPECTED
                        : header.name().toUpperCase(Locale.ROOT);
                changed.add(new Header(
                        name, PREFIX + Base64.getEncoder().encodeToString(HeaderText.encode(header.value()))));
            }
            // A forwarded message has the copy of its earlier ID, which must not override its new one.
            if (!isCopy(header)) {
                changed.add(header);
            }
        }
        return HeaderBlock.of(changed);
    }

    /// The copy to put in front of an ID that is to be compared only with those of the same topic.
    public static Header scopedCopy(String topic, String id) {
        byte[] scoped = (topic + '\0' + id).getBytes(StandardCharsets.UTF_8);
        return new Header("MSG-ID", SCOPED_PREFIX + Base64.getEncoder().encodeToString(scoped));
    }

    /// Gives each binary ID the value of its copy and removes the copy, for protocols whose headers are text.
    public static void replaceByCopies(List<Header> headers) {
        headers.removeIf(header -> isCopy(header) && header.value().startsWith(SCOPED_PREFIX));
        for (int i = 0; i + 1 < headers.size(); i++) {
            if (isCopy(headers.get(i)) && isId(headers.get(i + 1).name())) {
                String encoded = headers.remove(i).value();
                headers.set(i, new Header(headers.get(i).name(), encoded));
            }
        }
    }

    private static boolean mayNeedChange(List<Header> said) {
        for (Header header : said) {
            if (isId(header.name())
                    && (isCopy(header) || header.value().indexOf('\uFFFD') >= 0 || !isPlain(header.value()))) {
                return true;
            }
        }
        return false;
    }

    private static boolean isId(String name) {
        return name.equalsIgnoreCase("msg-id") || name.equalsIgnoreCase("Nats-Msg-Id") || name.equals(EXPECTED);
    }

    private static boolean isCopy(Header header) {
        return (header.name().equals("MSG-ID") || header.name().equals("NATS-MSG-ID"))
                && (header.value().startsWith(PREFIX) || header.value().startsWith(SCOPED_PREFIX));
    }

    private static boolean isPlain(String id) {
        return HeaderText.singleLine(HeaderText.printable(id)).trim().equals(id);
    }
}
