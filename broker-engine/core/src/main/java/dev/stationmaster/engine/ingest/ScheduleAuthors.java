package dev.stationmaster.engine.ingest;

import dev.stationmaster.engine.message.ClientIdentity;
import dev.stationmaster.engine.message.HeaderBlock;
import dev.stationmaster.engine.message.HeaderBlock.Header;
import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.meta.Directory;
import dev.stationmaster.engine.schedule.ScheduleHeaders;
import java.util.List;

/// Records who creates a schedule, so that it stops publishing when that user is deleted. Thread-safe.
record ScheduleAuthors(Directory directory) {
    /// The message with its author if it is a schedule of a cluster's user. Only the gateway may name another user.
    Message stamp(Message message, ClientIdentity from) {
        byte[] headers = message.headers();
        if (ScheduleHeaders.value(headers, ScheduleHeaders.PATTERN).isEmpty()) {
            return message;
        }
        String author = from.internal() ? ScheduleHeaders.value(headers, ScheduleHeaders.AUTHOR) : from.user();
        headers = HeaderBlock.without(headers, ScheduleHeaders.AUTHOR);
        if (directory.user(author) != null) {
            headers = HeaderBlock.append(headers, List.of(new Header(ScheduleHeaders.AUTHOR, author)));
        }
        return new Message(message.subject(), message.reply(), headers, message.payload());
    }
}
