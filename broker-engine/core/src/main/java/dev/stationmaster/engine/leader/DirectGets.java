package dev.stationmaster.engine.leader;

import dev.stationmaster.engine.error.JetStreamErrors;
import dev.stationmaster.engine.group.GroupRequest;
import dev.stationmaster.engine.jsapi.Answers;
import dev.stationmaster.engine.jsapi.ApiLevel;
import dev.stationmaster.engine.jsapi.ApiRefusal;
import dev.stationmaster.engine.jsapi.ApiSubject;
import dev.stationmaster.engine.jsapi.ApiTimes;
import dev.stationmaster.engine.jsapi.MessageQuery;
import dev.stationmaster.engine.jsapi.RequestBody;
import dev.stationmaster.engine.jsapi.RequestShape;
import dev.stationmaster.engine.message.HeaderBlock;
import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.message.ResentCopies;
import dev.stationmaster.engine.partition.PartitionView;
import dev.stationmaster.engine.partition.StoredMessage;
import dev.stationmaster.engine.sequence.SequenceSet;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/// Answers `DIRECT.GET` with the stored messages themselves, or with a status. Confined to the group loop.
final class DirectGets {
    /// A batch is read in one turn of the group loop and sent without flow control, so it ends at these limits.
    private static final int BATCH_MESSAGES_MAX = 10_000;

    private static final int BATCH_BYTES_MAX = 16 << 20;
    private static final int SUBJECTS_MAX = 1024;
    private static final String NOT_FOUND = "404 Message Not Found";
    private static final String NO_RESULTS = "404 No Results";
    private static final byte[] EMPTY = {};

    private final Answers answers;

    DirectGets(Answers answers) {
        this.answers = answers;
    }

    void handle(PartitionView partition, ApiSubject subject, GroupRequest request) {
        Message message = request.message();
        String reply = message.reply();
        if (reply.isEmpty()) {
            return;
        }
        if (!partition.config().allowDirect()) {
            if (request.from().noResponders()) {
                answers.sendStatus(reply, "503");
            }
            return;
        }
        if (ApiLevel.isAbove(message.headers())) {
            answers.sendStatus(reply, "412 Required Api Level");
            return;
        }
        MessageQuery query;
        try {
            RequestBody body = RequestBody.parse(message.payload());
            RequestShape.DIRECT_GET.check(body);
            query = subject.rest().isEmpty()
                    ? MessageQuery.read(body)
                    : MessageQuery.readForSubject(body, subject.rest());
            if (query.isEmpty()) {
                answers.sendStatus(reply, "408 Empty Request");
                return;
            }
            query.validate();
        } catch (ApiRefusal refusal) {
            boolean isMalformed = refusal.error().equals(JetStreamErrors.INVALID_JSON);
            answers.sendStatus(reply, isMalformed ? "408 Malformed Request" : "408 Bad Request");
            return;
        }
        if (!query.multiLast().isEmpty()) {
            sendLastPerSubject(partition, query, reply);
        } else if (query.batch() > 0) {
            sendRange(partition, query, reply);
        } else {
            sendOne(partition, query, reply);
        }
    }

    private void sendOne(PartitionView partition, MessageQuery query, String reply) {
        StoredMessage found = select(partition, query);
        if (found == null) {
            answers.sendStatus(reply, NOT_FOUND);
        } else {
            send(partition, query, found, "", reply);
        }
    }

    /// The message that a valid query for one message selects, or null.
    static @Nullable StoredMessage select(PartitionView partition, MessageQuery query) {
        if (!query.lastBySubject().isEmpty()) {
            return partition.loadLast(query.lastBySubject());
        }
        long start = startSequence(partition, query);
        return query.nextBySubject().isEmpty() ? partition.load(start) : partition.loadNext(start, published(query));
    }

    private static long startSequence(PartitionView partition, MessageQuery query) {
        return query.startTimeNanos() != 0
                ? partition.sequenceAt(query.startTimeNanos())
                : Math.max(1, query.sequence());
    }

    /// Never beyond the last message, so that a client can repeat it to page through a stable result.
    private static long endSequence(PartitionView partition, MessageQuery query) {
        if (query.upToTimeNanos() != 0) {
            return partition.sequenceAt(query.upToTimeNanos()) - 1;
        }
        long last = partition.lastSequence();
        return query.upToSequence() == 0 ? last : Math.min(query.upToSequence(), last);
    }

    private static List<String> published(MessageQuery query) {
        return ResentCopies.selection(query.filters(), "");
    }

    private void sendRange(PartitionView partition, MessageQuery query, String reply) {
        long start = startSequence(partition, query);
        List<String> filters = published(query);
        List<StoredMessage> batch = load(partition, query, start, from -> partition.next(from, filters));
        if (batch.isEmpty()) {
            answers.sendStatus(reply, NOT_FOUND);
        } else {
            sendBatch(partition, query, batch, partition.count(start, filters), "", reply);
        }
    }

    private void sendLastPerSubject(PartitionView partition, MessageQuery query, String reply) {
        long upTo = endSequence(partition, query);
        SequenceSet selected = partition.lastPerSubject(query.multiLast(), upTo, SUBJECTS_MAX + 1);
        if (selected.isEmpty() || selected.count() > SUBJECTS_MAX) {
            answers.sendStatus(reply, selected.isEmpty() ? NO_RESULTS : "413 Too Many Results");
            return;
        }
        long start = startSequence(partition, query);
        selected.removeBelow(start);
        List<StoredMessage> batch = load(partition, query, start, selected::next);
        sendBatch(partition, query, batch, selected.count(), "Nats-UpTo-Sequence: " + upTo + "\r\n", reply);
    }

    /// Reads the whole batch before any of it is sent: the request is repeated after a damaged record is repaired.
    ///
    /// @param next returns the first selected sequence at or above its argument, or 0
    private static List<StoredMessage> load(
            PartitionView partition, MessageQuery query, long start, LongUnaryOperator next) {
        int messagesMax = query.batch() == 0 ? BATCH_MESSAGES_MAX : Math.min(query.batch(), BATCH_MESSAGES_MAX);
        int bytesMax = query.maxBytes() == 0 ? BATCH_BYTES_MAX : Math.min(query.maxBytes(), BATCH_BYTES_MAX);
        List<StoredMessage> batch = new ArrayList<>();
        long bytes = 0;
        long from = start;
        while (batch.size() < messagesMax && bytes < bytesMax) {
            StoredMessage message = partition.load(next.applyAsLong(from));
            if (message == null) {
                break;
            }
            batch.add(message);
            bytes += (long) message.subject().length() + message.headers().length + message.payload().length;
            from = message.sequence() + 1;
        }
        return batch;
    }

    /// @param matching how many messages match, including those that did not fit
    /// @param endLines further header lines of the end-of-batch status
    private void sendBatch(
            PartitionView partition,
            MessageQuery query,
            List<StoredMessage> batch,
            long matching,
            String endLines,
            String reply) {
        long pending = matching;
        long previous = 0;
        for (StoredMessage message : batch) {
            pending--;
            send(partition, query, message, progressLines(pending, previous), reply);
            previous = message.sequence();
        }
        String end = "NATS/1.0 204 EOB\r\n" + progressLines(pending, previous) + endLines + "\r\n";
        answers.sendMessage(reply, new Message(reply, "", end.getBytes(StandardCharsets.US_ASCII), EMPTY));
    }

    private static String progressLines(long pending, long previousSequence) {
        return "Nats-Num-Pending: " + pending + "\r\nNats-Last-Sequence: " + previousSequence + "\r\n";
    }

    private void send(
            PartitionView partition, MessageQuery query, StoredMessage message, String moreLines, String reply) {
        String lines = "Nats-Stream: " + partition.config().name()
                + "\r\nNats-Subject: " + message.subject()
                + "\r\nNats-Sequence: " + message.sequence()
                + "\r\nNats-Time-Stamp: " + ApiTimes.format(message.timeNanos()) + "\r\n"
                + moreLines;
        // As in nats-server, the values of several subjects keep their headers, which name the subject.
        boolean omitsHeaders = query.omitHeaders() && query.multiLast().isEmpty();
        byte[] headers = omitsHeaders ? EMPTY : HeaderBlock.appendLines(message.headers(), lines);
        answers.sendMessage(reply, new Message(reply, "", headers, message.payload()));
    }
}
