package dev.stationmaster.engine.stream;

import dev.stationmaster.engine.message.HeaderBlock;
import dev.stationmaster.engine.message.HeaderBlock.Header;
import java.util.List;

/// Which headers of a message that is to be stored say something to its stream.
public enum HeaderRules {
    /// For streams of stations: `msg-id`, in any case of letters, is the message's id, before `Nats-Msg-Id`.
    STATION,

    /// For all others: JetStream's own headers alone. Applications may give `msg-id` a meaning of theirs.
    PLAIN,

    /// As [#STATION], and the station honors TTLs and schedules from this message on. From feature level 4.
    TIMED_STATION,
    /// For a message with a [dev.stationmaster.engine.message.ReplayTicket]: no other header applies. From feature
    /// level 7.
    REPLAY;

    private static final String OWN_ID = "msg-id";

    /// Those of a message's headers that may say something to a stream.
    public static List<Header> said(byte[] headers) {
        return headers.length == 0 ? List.of() : HeaderBlock.headersOf(headers, "Nats-", OWN_ID);
    }

    /// What a plain stream reads a message by. The rules of stations do wherever both read the same: a node of an older
    /// build knows no others.
    public static HeaderRules ofPlainStream(List<Header> said) {
        for (Header header : said) {
            if (header.name().equalsIgnoreCase(OWN_ID) || header.name().equals(PublishHeaders.EXPECTED_SUBJECT)) {
                return PLAIN;
            }
        }
        return STATION;
    }
}
