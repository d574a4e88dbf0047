package dev.stationmaster.engine.mqtt;

import dev.stationmaster.engine.contract.RetainedRequests;
import dev.stationmaster.engine.protocolserver.ProtocolApi;
import dev.stationmaster.engine.stationclient.BlockingCalls;
import dev.stationmaster.engine.stationclient.RecordTable;
import dev.stationmaster.engine.stationclient.StationException;
import dev.stationmaster.engine.stationclient.StoredRecord;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/// Serves [RetainedRequests]. Thread-safe; the handlers block.
final class RetainedApi {
    private final Supplier<Optional<RecordTable>> table;

    /// @param table empty while the cluster has no MQTT state
    RetainedApi(Supplier<Optional<RecordTable>> table) {
        this.table = table;
    }

    void serve(ProtocolApi api) {
        api.serve(RetainedRequests.CHANGES, RetainedRequests.Cursor.class, this::changes);
        api.serve(RetainedRequests.READ, RetainedRequests.Read.class, this::read);
        api.serve(RetainedRequests.CLEAR, RetainedRequests.Revisions.class, this::clear);
    }

    private RetainedRequests.Changes changes(RetainedRequests.Cursor cursor) {
        return table.get()
                .map(records -> BlockingCalls.await(records.writesAfter(cursor.afterRevision())))
                .map(page -> new RetainedRequests.Changes(
                        page.writes().stream().map(RetainedApi::change).toList(), page.through(), page.last()))
                .orElse(new RetainedRequests.Changes(List.of(), 0, 0));
    }

    /// An unreadable record reaches no subscriber, so it counts as cleared.
    private static RetainedRequests.Change change(RecordTable.Write write) {
        StoredRecord record = write.record();
        return parse(record)
                .map(retained -> new RetainedRequests.Change(
                        record.key(),
                        record.revision(),
                        retained.position().station(),
                        write.timeMillis(),
                        retained.message().expiresAtMillis(),
                        retained.message().payload().length))
                .orElse(new RetainedRequests.Change(record.key(), record.revision(), "", write.timeMillis(), 0, 0));
    }

    private static Optional<RetainedMessages.Retained> parse(StoredRecord record) {
        try {
            return record.value().length == 0 ? Optional.empty() : Optional.of(RetainedMessages.Retained.parse(record));
        } catch (StationException _) {
            return Optional.empty();
        }
    }

    private RetainedRequests.Payloads read(RetainedRequests.Read request) {
        RecordTable records = table.get().orElseThrow(RetainedApi::noTable);
        List<CompletableFuture<Optional<RetainedRequests.Head>>> heads = request.topics().stream()
                .map(topic -> records.lastWrite(topic)
                        .thenApply(found -> found.flatMap(write -> head(write, request.payloadBytesMax()))))
                .toList();
        return new RetainedRequests.Payloads(heads.stream()
                .flatMap(head -> BlockingCalls.await(head).stream())
                .toList());
    }

    private static Optional<RetainedRequests.Head> head(RecordTable.Write write, int bytesMax) {
        return parse(write.record())
                .map(retained -> retained.message().payload())
                .map(payload -> new RetainedRequests.Head(
                        change(write), Arrays.copyOf(payload, Math.min(payload.length, bytesMax))));
    }

    private Object clear(RetainedRequests.Revisions request) {
        RecordTable records = table.get().orElseThrow(RetainedApi::noTable);
        request.messages().stream()
                .map(message -> records.delete(message.topic(), message.revision())
                        .exceptionallyCompose(
                                failure -> StationException.of(failure).kind() == StationException.Kind.CONFLICT
                                        ? CompletableFuture.completedFuture(0L)
                                        : CompletableFuture.failedFuture(failure)))
                .toList()
                .forEach(BlockingCalls::await);
        return Map.of();
    }

    private static StationException noTable() {
        return BlockingCalls.unavailable("this node does not know the retained messages yet");
    }
}
