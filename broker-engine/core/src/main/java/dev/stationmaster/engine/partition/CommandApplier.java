package dev.stationmaster.engine.partition;

import dev.stationmaster.engine.error.JetStreamErrors;
import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.partition.Effect.BacklogDeleted.Cause;
import dev.stationmaster.engine.replication.CommandCodec;
import dev.stationmaster.engine.replication.Outcome;
import dev.stationmaster.engine.replication.PartitionCommand.Append;
import dev.stationmaster.engine.replication.PartitionCommand.AppendBatch;
import dev.stationmaster.engine.replication.PartitionCommand.AppendCopy;
import dev.stationmaster.engine.replication.PartitionCommand.BeginImport;
import dev.stationmaster.engine.replication.PartitionCommand.CreateStream;
import dev.stationmaster.engine.replication.PartitionCommand.DeleteConsumer;
import dev.stationmaster.engine.replication.PartitionCommand.DeleteMarkedConsumer;
import dev.stationmaster.engine.replication.PartitionCommand.DeleteMessage;
import dev.stationmaster.engine.replication.PartitionCommand.DeleteStream;
import dev.stationmaster.engine.replication.PartitionCommand.FireSchedules;
import dev.stationmaster.engine.replication.PartitionCommand.ImportPart;
import dev.stationmaster.engine.replication.PartitionCommand.MoveConsumer;
import dev.stationmaster.engine.replication.PartitionCommand.MoveStep;
import dev.stationmaster.engine.replication.PartitionCommand.OutboxDone;
import dev.stationmaster.engine.replication.PartitionCommand.Progress;
import dev.stationmaster.engine.replication.PartitionCommand.PurgeStream;
import dev.stationmaster.engine.replication.PartitionCommand.PutConsumer;
import dev.stationmaster.engine.replication.PartitionCommand.ResetConsumer;
import dev.stationmaster.engine.replication.PartitionCommand.ResolveDeadLetters;
import dev.stationmaster.engine.replication.PartitionCommand.RestoreConsumer;
import dev.stationmaster.engine.replication.PartitionCommand.RestoreDone;
import dev.stationmaster.engine.replication.PartitionCommand.ResumePublishing;
import dev.stationmaster.engine.replication.PartitionCommand.SkipLost;
import dev.stationmaster.engine.replication.PartitionCommand.SkipMessages;
import dev.stationmaster.engine.replication.PartitionCommand.Tick;
import dev.stationmaster.engine.replication.PartitionCommand.UpdateStream;
import dev.stationmaster.engine.replication.PartitionCommand.UploadBegin;
import dev.stationmaster.engine.replication.PartitionCommand.UploadCommit;
import dev.stationmaster.engine.replication.PartitionCommand.UploadCommitCommand;
import dev.stationmaster.engine.replication.PartitionCommand.UploadCommitCopy;
import dev.stationmaster.engine.replication.PartitionCommand.UploadPart;
import dev.stationmaster.engine.stream.HeaderRules;
import dev.stationmaster.engine.stream.OriginCopy;
import dev.stationmaster.engine.stream.StreamConfig;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongConsumer;

/// Applies the commands of a data group to its streams and emits their effects. Confined to the group loop.
final class CommandApplier {
    private final StreamTable streams;
    private final GroupMoves moves;
    private final Uploads uploads;
    private final DeadLetterOutbox outbox;
    private final Compactor compactor;
    private final LeaderEffects effects;
    private final LongConsumer scheduleExpiry;

    /// Origin of the batch that is being applied.
    private int origin;

    CommandApplier(
            StreamTable streams,
            GroupMoves moves,
            Uploads uploads,
            DeadLetterOutbox outbox,
            Compactor compactor,
            LeaderEffects effects,
            LongConsumer scheduleExpiry) {
        this.streams = streams;
        this.moves = moves;
        this.uploads = uploads;
        this.outbox = outbox;
        this.compactor = compactor;
        this.effects = effects;
        this.scheduleExpiry = scheduleExpiry;
    }

    void onBatch(int origin) {
        this.origin = origin;
    }

    Outcome apply(ByteBuffer command, ByteBuffer payload, long groupTimeNanos) {
        return switch (CommandCodec.read(command, payload)) {
            case Append append ->
                append(
                        append.streamId(),
                        append.subject(),
                        append.headers(),
                        append.payload(),
                        append.rules(),
                        groupTimeNanos);
            case AppendCopy copy ->
                appendCopy(
                        copy.streamId(),
                        copy.copy(),
                        copy.subject(),
                        copy.headers(),
                        copy.payload(),
                        copy.rules(),
                        groupTimeNanos);
            case AppendBatch batch -> appendBatch(batch, groupTimeNanos);
            case FireSchedules fire ->
                inStream(fire.streamId(), stream -> {
                    effects.emit(new Effect.StreamChanged(stream.partition()));
                    return stream.appender().fire(fire.firings(), moves.timeOf(fire.streamId(), groupTimeNanos));
                });
            case CreateStream create -> create(create, groupTimeNanos);
            case UpdateStream update -> update(update, groupTimeNanos);
            case DeleteStream delete -> delete(delete.streamId());
            case PurgeStream purge ->
                inStream(purge.streamId(), stream -> {
                    Outcome outcome = stream.partition().purge(purge);
                    effects.emit(new Effect.StreamChanged(stream.partition()));
                    return outcome;
                });
            case DeleteMessage delete ->
                inStream(delete.streamId(), stream -> {
                    Outcome outcome = stream.partition().deleteMessage(delete.sequence());
                    if (delete.erase() && outcome instanceof Outcome.Done) {
                        compactor.erase(stream.partition(), delete.sequence());
                        moves.onErased(delete.streamId(), delete.sequence());
                    }
                    effects.emit(new Effect.StreamChanged(stream.partition()));
                    return outcome;
                });
            case PutConsumer put -> putConsumer(put, groupTimeNanos);
            case DeleteConsumer delete -> deleteConsumer(delete, Cause.GROUP_DELETED, groupTimeNanos);
            case DeleteMarkedConsumer delete ->
                inStream(
                        delete.streamId(),
                        stream -> stream.partition().isMarked(delete.consumer(), delete.mark())
                                ? deleteConsumer(
                                        new DeleteConsumer(delete.streamId(), delete.consumer()),
                                        Cause.LAST_MEMBER_LEFT,
                                        groupTimeNanos)
                                : new Outcome.Refused(JetStreamErrors.CONSUMER_NAME_ALREADY_IN_USE));
            case MoveConsumer move ->
                inStream(move.streamId(), stream -> {
                    Outcome outcome = stream.partition().moveConsumer(move.consumer(), move.position());
                    if (outcome instanceof Outcome.Done) {
                        effects.emit(new Effect.ConsumerMoved(stream.partition(), move.consumer()));
                    }
                    return outcome;
                });
            case ResetConsumer reset ->
                inStream(reset.streamId(), stream -> {
                    Outcome outcome = stream.partition().resetConsumer(reset.consumer(), reset.sequence());
                    if (outcome instanceof Outcome.Done) {
                        effects.emit(new Effect.ConsumerMoved(stream.partition(), reset.consumer()));
                    }
                    return outcome;
                });
            case SkipLost skip ->
                moves.acceptsProgress(skip.streamId())
                        ? change(
                                skip.streamId(),
                                stream -> stream.partition().skipLost(skip.consumer(), skip.sequence()))
                        : GroupMoves.MOVING;
            case SkipMessages skip ->
                moves.acceptsProgress(skip.streamId())
                        ? change(skip.streamId(), stream -> stream.partition().skipMessages(skip))
                        : GroupMoves.MOVING;
            case ResolveDeadLetters resolve ->
                moves.acceptsProgress(resolve.streamId())
                        ? change(
                                resolve.streamId(), stream -> stream.partition().resolveDeadLetters(resolve))
                        : GroupMoves.MOVING;
            case Progress progress -> progress(progress, groupTimeNanos);
            case OutboxDone done -> {
                outbox.done(done.outboxIds());
                yield Outcome.Done.EMPTY;
            }
            case Tick _ -> Outcome.Done.EMPTY;
            case MoveStep step -> moves.apply(step, groupTimeNanos);
            case BeginImport begin -> moves.beginImport(begin);
            case ImportPart part -> moves.importPart(part);
            case ResumePublishing resume -> moves.resumePublishing(resume.streamId(), origin);
            case UploadBegin begin -> begin(begin, groupTimeNanos);
            case UploadPart part ->
                uploads.add(part) ? Outcome.Done.EMPTY : refused("upload " + part.uploadId() + " is unknown");
            case UploadCommit commit -> commit(commit, groupTimeNanos);
            case UploadCommitCommand commit -> commitCommand(commit, groupTimeNanos);
            case UploadCommitCopy commit -> commitCopy(commit, groupTimeNanos);
            case RestoreConsumer restore -> restoreConsumer(restore);
            case RestoreDone done ->
                inStream(done.streamId(), stream -> {
                    Outcome outcome = stream.partition().restored(done);
                    effects.emit(new Effect.StreamChanged(stream.partition()));
                    return outcome;
                });
        };
    }

    private Outcome append(
            long streamId, String subject, byte[] headers, byte[] payload, HeaderRules rules, long groupTimeNanos) {
        if (moves.tryRefusePublish(streamId, origin)) {
            return GroupMoves.MOVING;
        }
        long timeNanos = moves.timeOf(streamId, groupTimeNanos);
        return inStream(streamId, stream -> {
            stream.rate().add(headers.length + payload.length, groupTimeNanos);
            Outcome outcome = stream.appender().append(subject, headers, payload, rules, timeNanos);
            return rules == HeaderRules.REPLAY ? outcome : acknowledgement(stream, outcome);
        });
    }

    private Outcome appendBatch(AppendBatch batch, long groupTimeNanos) {
        if (moves.tryRefusePublish(batch.streamId(), origin)) {
            return GroupMoves.MOVING;
        }
        long timeNanos = moves.timeOf(batch.streamId(), groupTimeNanos);
        return inStream(batch.streamId(), stream -> {
            batch.messages().forEach(message -> stream.rate().add(message.size(), groupTimeNanos));
            return acknowledgement(stream, stream.appender().appendBatch(batch.messages(), timeNanos));
        });
    }

    /// A stream with `no_ack` does not respond to publishers.
    private static Outcome acknowledgement(HostedStream stream, Outcome outcome) {
        return stream.partition().config().noAck() ? Outcome.Done.EMPTY : outcome;
    }

    private Outcome appendCopy(
            long streamId,
            OriginCopy copy,
            String subject,
            byte[] headers,
            byte[] payload,
            HeaderRules rules,
            long groupTimeNanos) {
        return inStream(streamId, stream -> {
            stream.rate().add(headers.length + payload.length, groupTimeNanos);
            return stream.appender()
                    .appendCopy(
                            copy,
                            new Message(subject, "", headers, payload),
                            rules,
                            moves.timeOf(streamId, groupTimeNanos));
        });
    }

    private Outcome create(CreateStream create, long groupTimeNanos) {
        if (moves.isMoving(create.streamId())) {
            return GroupMoves.MOVING;
        }
        HostedStream known = streams.get(create.streamId());
        if (known != null) {
            return known.partition().config().equals(create.config())
                    ? Outcome.Done.EMPTY
                    : new Outcome.Refused(JetStreamErrors.STREAM_NAME_ALREADY_IN_USE_WITH_A_DIFFERENT);
        }
        HostedStream stream = streams.add(
                create.streamId(), moves.directoryEpoch(create.streamId()), create.config(), groupTimeNanos);
        streams.serve(stream);
        effects.emit(new Effect.StreamCreated(stream.partition()));
        return Outcome.Done.EMPTY;
    }

    private Outcome update(UpdateStream update, long groupTimeNanos) {
        return inStream(update.streamId(), stream -> {
            // A move may have changed the replicas since the update began.
            StreamConfig config = moves.hasRecord(update.streamId())
                    ? update.config().withReplicas(stream.partition().config().replicas())
                    : update.config();
            Outcome outcome = stream.partition().update(config, groupTimeNanos);
            if (outcome instanceof Outcome.Done) {
                effects.emit(new Effect.StreamUpdated(stream.partition()));
            }
            return outcome;
        });
    }

    private Outcome delete(long streamId) {
        HostedStream served = streams.get(streamId);
        if (served != null) {
            served.partition()
                    .consumers()
                    .forEach(consumer -> effects.backlogOf(served.partition(), consumer.name(), Cause.STATION_DELETED)
                            .ifPresent(effects::emit));
        }
        HostedStream stream = streams.remove(streamId);
        moves.onDeleted(streamId);
        if (stream != null) {
            effects.emit(new Effect.StreamDeleted(stream.partition()));
        }
        return Outcome.Done.EMPTY;
    }

    private Outcome putConsumer(PutConsumer put, long groupTimeNanos) {
        return inStream(put.streamId(), stream -> {
            Outcome outcome = stream.partition().putConsumer(put, groupTimeNanos);
            if (outcome instanceof Outcome.Done) {
                effects.emit(new Effect.ConsumerPut(stream.partition(), put.consumer()));
            }
            return outcome;
        });
    }

    private Outcome deleteConsumer(DeleteConsumer delete, Cause cause, long groupTimeNanos) {
        return inStream(delete.streamId(), stream -> {
            Optional<Effect> backlog = effects.backlogOf(stream.partition(), delete.consumer(), cause);
            Outcome outcome = stream.partition().deleteConsumer(delete.consumer(), groupTimeNanos);
            if (outcome instanceof Outcome.Done) {
                effects.emit(new Effect.ConsumerDeleted(stream.partition(), delete.consumer()));
                backlog.ifPresent(effects::emit);
            }
            return outcome;
        });
    }

    private Outcome progress(Progress progress, long groupTimeNanos) {
        if (!moves.acceptsProgress(progress.streamId())) {
            return GroupMoves.MOVING;
        }
        return change(progress.streamId(), stream -> {
            stream.partition().applyProgress(progress.consumer(), progress.progress(), one -> {
                LeaderSide.DeadLetter letter = outbox.add(progress.streamId(), one, groupTimeNanos);
                effects.emit(
                        letter == null
                                ? new Effect.OutboxFull(stream.partition(), one)
                                : new Effect.DeadLettered(stream.partition(), letter));
                return letter != null;
            });
            if (stream.partition().hasFinishedResends(progress.consumer())) {
                effects.emit(new Effect.ResendsFinished(stream.partition(), progress.consumer()));
            }
            // Whoever waits to hear that an acknowledgement counted must not hear it of a record that nobody took.
            return stream.partition().takesProgressOf(progress.consumer())
                    ? Outcome.Done.EMPTY
                    : new Outcome.Refused(JetStreamErrors.CONSUMER_NOT_FOUND);
        });
    }

    private Outcome begin(UploadBegin begin, long groupTimeNanos) {
        if (!uploads.begin(begin, groupTimeNanos)) {
            return new Outcome.Refused(JetStreamErrors.INSUFFICIENT_RESOURCES);
        }
        scheduleExpiry.accept(uploads.nextDueNanos());
        return Outcome.Done.EMPTY;
    }

    private Outcome commit(UploadCommit commit, long groupTimeNanos) {
        Uploads.Upload upload = uploads.finish(commit.uploadId());
        if (upload == null || upload.streamId != commit.streamId()) {
            return new Outcome.Refused(JetStreamErrors.INSUFFICIENT_RESOURCES);
        }
        return append(upload.streamId, upload.subject, upload.headers, upload.payload, commit.rules(), groupTimeNanos);
    }

    private Outcome commitCommand(UploadCommitCommand commit, long groupTimeNanos) {
        Uploads.Upload upload = uploads.finish(commit.uploadId());
        return upload == null || upload.streamId != commit.streamId()
                ? new Outcome.Refused(JetStreamErrors.INSUFFICIENT_RESOURCES)
                : apply(ByteBuffer.wrap(upload.payload), ByteBuffer.allocate(0), groupTimeNanos);
    }

    private Outcome restoreConsumer(RestoreConsumer restore) {
        return inStream(restore.streamId(), stream -> {
            Outcome outcome = stream.partition().restoreConsumer(restore.image());
            if (outcome instanceof Outcome.Done(byte[] name)) {
                effects.emit(new Effect.ConsumerPut(stream.partition(), new String(name, StandardCharsets.UTF_8)));
            }
            return outcome;
        });
    }

    private Outcome commitCopy(UploadCommitCopy commit, long groupTimeNanos) {
        Uploads.Upload upload = uploads.finish(commit.uploadId());
        if (upload == null || upload.streamId != commit.streamId()) {
            return new Outcome.Refused(JetStreamErrors.INSUFFICIENT_RESOURCES);
        }
        return appendCopy(
                upload.streamId,
                commit.copy(),
                upload.subject,
                upload.headers,
                upload.payload,
                commit.rules(),
                groupTimeNanos);
    }

    private Outcome inStream(long streamId, Function<HostedStream, Outcome> change) {
        return moves.isMoving(streamId) ? GroupMoves.MOVING : change(streamId, change);
    }

    private Outcome change(long streamId, Function<HostedStream, Outcome> change) {
        HostedStream stream = streams.get(streamId);
        if (stream == null) {
            return new Outcome.Refused(JetStreamErrors.STREAM_NOT_FOUND);
        }
        streams.touch(stream);
        return change.apply(stream);
    }

    static Outcome refused(String reason) {
        return new Outcome.Refused(JetStreamErrors.STREAM_GENERAL_ERROR.with("err", reason));
    }
}
