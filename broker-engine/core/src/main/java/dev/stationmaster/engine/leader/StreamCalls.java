package dev.stationmaster.engine.leader;

import dev.stationmaster.engine.delivery.StreamDelivery;
import dev.stationmaster.engine.error.JetStreamError;
import dev.stationmaster.engine.error.JetStreamErrors;
import dev.stationmaster.engine.jsapi.Answers;
import dev.stationmaster.engine.jsapi.ApiRefusal;
import dev.stationmaster.engine.jsapi.ApiSubject;
import dev.stationmaster.engine.jsapi.ApiTimes;
import dev.stationmaster.engine.jsapi.MessageQuery;
import dev.stationmaster.engine.jsapi.RequestBody;
import dev.stationmaster.engine.leader.InfoAnswers.StreamDetails;
import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.partition.StoredMessage;
import dev.stationmaster.engine.partition.StreamTap;
import dev.stationmaster.engine.replication.Outcome;
import dev.stationmaster.engine.replication.PartitionCommand;
import dev.stationmaster.engine.stream.StreamConfig;
import dev.stationmaster.engine.stream.SubjectPage;
import java.nio.ByteBuffer;
import java.util.Map;
import tools.jackson.databind.node.ObjectNode;

/// Calls about one stream that its leader answers: info, purge, messages by sequence or subject. Confined to the group
/// loop.
final class StreamCalls {
    private static final int SUBJECTS_LIMIT = 100_000;

    private final Answers answers;
    private final InfoAnswers infos;

    StreamCalls(Answers answers, InfoAnswers infos) {
        this.answers = answers;
        this.infos = infos;
    }

    /// @throws ApiRefusal with the error to answer
    void handle(StreamDelivery stream, ApiSubject subject, Message message) {
        switch (subject.call()) {
            case STREAM_INFO -> info(stream, message);
            case STREAM_PURGE -> purge(stream, message);
            case STREAM_MSG_GET -> get(stream, message);
            case STREAM_MSG_DELETE -> delete(stream, message);
            default -> throw new ApiRefusal(JetStreamErrors.BAD_REQUEST);
        }
    }

    private void info(StreamDelivery stream, Message message) {
        RequestBody body = RequestBody.parse(message.payload());
        boolean deleted = body.flag("deleted_details");
        String filter = body.string("subjects_filter");
        int offset = Math.max(0, body.count("offset", 0));
        SubjectPage page = filter.isEmpty()
                ? new SubjectPage(0, Map.of())
                : stream.partition().subjects(filter, offset, SUBJECTS_LIMIT);
        StreamDetails details = new StreamDetails(deleted, page.messages());
        int total = page.total();
        ObjectNode answer = Answers.answer("stream_info")
                .put("total", total)
                .put("offset", Math.min(offset, total))
                .put("limit", total > 0 ? SUBJECTS_LIMIT : 0);
        answers.send(message.reply(), infos.stream(answer, stream, details));
    }

    private void purge(StreamDelivery stream, Message message) {
        RequestBody body = RequestBody.parse(message.payload());
        StreamConfig config = stream.partition().config();
        String filter = body.string("filter");
        long before = body.unsigned("seq");
        long keep = body.unsigned("keep");
        if (before > 0 && keep > 0) {
            throw new ApiRefusal(JetStreamErrors.BAD_REQUEST);
        }
        if (config.sealed()) {
            throw new ApiRefusal(JetStreamErrors.INVALID_OPERATION_ON_SEALED_STREAM);
        }
        if (config.denyPurge()) {
            throw new ApiRefusal(JetStreamErrors.GENERIC_10110.with("err", "stream purge not permitted"));
        }
        PartitionCommand.PurgeStream purge =
                new PartitionCommand.PurgeStream(stream.partition().streamId(), filter, before, keep);
        purgeNextSlice(stream, new PurgeSlices(stream.partition(), purge), message, 0);
    }

    private void purgeNextSlice(StreamDelivery stream, PurgeSlices slices, Message message, long purgedBefore) {
        PartitionCommand.PurgeStream slice = slices.next();
        stream.context().propose(slice, outcome -> {
            if (!(outcome instanceof Outcome.Done(byte[] reply))) {
                refuse(message, "stream_purge", outcome);
                return;
            }
            if (slice.filter().isEmpty()) {
                stream.onPurged();
            } else {
                stream.onPurgedInside();
            }
            long count = purgedBefore
                    + (reply.length < 8 ? 0 : ByteBuffer.wrap(reply).getLong());
            if (slices.hasNext()) {
                purgeNextSlice(stream, slices, message, count);
                return;
            }
            answers.send(
                    message.reply(),
                    Answers.answer("stream_purge").put("success", true).put("purged", count));
        });
    }

    private void get(StreamDelivery stream, Message message) {
        MessageQuery query = MessageQuery.read(RequestBody.parse(message.payload()));
        query.validate();
        StoredMessage found = DirectGets.select(stream.partition(), query);
        if (found == null) {
            throw new ApiRefusal(JetStreamErrors.NO_MESSAGE_FOUND);
        }
        ObjectNode answer = Answers.answer("stream_msg_get");
        ObjectNode json = answer.putObject("message");
        json.put("subject", found.subject()).put("seq", found.sequence());
        if (found.headers().length > 0 && !query.omitHeaders()) {
            json.put("hdrs", found.headers());
        }
        if (found.payload().length > 0) {
            json.put("data", found.payload());
        }
        json.put("time", ApiTimes.format(found.timeNanos()));
        answers.send(message.reply(), answer);
    }

    private void delete(StreamDelivery stream, Message message) {
        RequestBody body = RequestBody.parse(message.payload());
        if (body.isEmpty()) {
            throw new ApiRefusal(JetStreamErrors.BAD_REQUEST);
        }
        long sequence = body.unsigned("seq");
        StreamConfig config = stream.partition().config();
        if (config.sealed()) {
            throw new ApiRefusal(JetStreamErrors.INVALID_OPERATION_ON_SEALED_STREAM);
        }
        if (config.denyDelete()) {
            throw new ApiRefusal(JetStreamErrors.GENERIC_10057.with("err", "message delete not permitted"));
        }
        if (sequence <= 0 || sequence > stream.partition().stats().lastSequence()) {
            throw new ApiRefusal(JetStreamErrors.GENERIC_10057.with("err", "stream store EOF"));
        }
        StreamTap tap = stream.partition().tap();
        if (tap != null) {
            // It may hold a message that was acknowledged, and so is no longer stored.
            tap.onDiscarded(sequence, sequence);
        }
        if (!stream.partition().has(sequence)) {
            throw new ApiRefusal(JetStreamErrors.SEQUENCE_NOT_FOUND.with("seq", sequence));
        }
        PartitionCommand delete =
                new PartitionCommand.DeleteMessage(stream.partition().streamId(), sequence, !body.flag("no_erase"));
        stream.context().propose(delete, outcome -> {
            if (outcome instanceof Outcome.Done) {
                stream.onMessageDeleted(sequence);
                answers.send(
                        message.reply(), Answers.answer("stream_msg_delete").put("success", true));
            } else {
                refuse(message, "stream_msg_delete", outcome);
            }
        });
    }

    private void refuse(Message message, String kind, Outcome outcome) {
        JetStreamError error = LeaderApi.errorOf(outcome);
        answers.refuse(
                message.reply(),
                kind,
                error == null ? JetStreamErrors.JETSTREAM_SYSTEM_TEMPORARILY_UNAVAILABLE : error);
    }
}
