package dev.stationmaster.gateway.backup;

import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.broker.BrokerException;
import dev.stationmaster.gateway.broker.BrokerLink;
import dev.stationmaster.gateway.broker.Delivery;
import dev.stationmaster.gateway.broker.JetStreamApi;
import dev.stationmaster.gateway.broker.Outgoing;
import dev.stationmaster.gateway.broker.Subscribed;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.JsonNode;

/// Copies streams from their leaders into a backup. The leader sends at most 8 MB ahead of what is written.
/// Thread-safe.
final class StreamSnapshots {

    /// The leader refused the snapshot, or the transfer was interrupted.
    static final class SnapshotException extends Exception {

        private static final long serialVersionUID = 1;

        SnapshotException(String message) {
            super(message);
        }
    }

    private static final Duration TIMEOUT = Duration.ofSeconds(15);
    private static final int CHUNK_BYTES = 256 << 10;
    private static final int INVALID_JSON = 10025;
    private static final byte[] MAGIC = "SMSTREAM".getBytes(StandardCharsets.US_ASCII);

    private final BrokerLink link;

    StreamSnapshots(BrokerLink link) {
        this.link = link;
    }

    /// Writes one entry, which is incomplete after a [SnapshotException].
    ///
    /// @return the last sequence that it covers
    long copy(String stream, BackupWriter out) throws IOException, InterruptedException, SnapshotException {
        String inbox = "_INBOX." + UUID.randomUUID();
        BlockingQueue<Delivery> chunks = new LinkedBlockingQueue<>();
        try (Subscribed _ = link.subscribe(inbox, "backup", chunks::add)) {
            JsonNode response = start(stream, inbox);
            JsonNode state = response.path("state");
            out.writeFrame(
                    BackupFormat.STREAM,
                    Json.bytes(new BackupFormat.StreamHeader(
                            stream, state.path("messages").asLong(0), response.path("config"))));
            receive(chunks, out);
            return state.path("last_seq").asLong(0);
        } catch (BrokerException e) {
            throw new SnapshotException(e.text());
        }
    }

    private JsonNode start(String stream, String inbox) throws SnapshotException {
        Map<String, Object> request =
                new HashMap<>(Map.of("deliver_subject", inbox, "chunk_size", CHUNK_BYTES, "format", "stationmaster"));
        JetStreamApi api = new JetStreamApi(link, TIMEOUT);
        JetStreamApi.Response response = api.request("STREAM.SNAPSHOT." + stream, request);
        if (response.errorCode() == INVALID_JSON) {
            // A node of an earlier release rejects the field, and has only this format.
            request.remove("format");
            response = api.request("STREAM.SNAPSHOT." + stream, request);
        }
        if (response.isError()) {
            throw new SnapshotException(response.description());
        }
        return response.json();
    }

    private void receive(BlockingQueue<Delivery> chunks, BackupWriter out)
            throws IOException, InterruptedException, SnapshotException {
        for (long number = 1; ; number++) {
            Delivery chunk = chunks.poll(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            if (chunk == null) {
                throw new SnapshotException("its leader sent nothing for " + TIMEOUT.toSeconds() + " s");
            }
            if (chunk.payload().length == 0) {
                requireSuccess(chunk);
                return;
            }
            // Between nodes, an overloaded link drops messages.
            if (!chunk.ackSubject().endsWith("." + number)) {
                throw new SnapshotException("chunk " + number + " was lost");
            }
            if (number == 1 && !Arrays.equals(MAGIC, Arrays.copyOf(chunk.payload(), MAGIC.length))) {
                throw new SnapshotException("its leader sent an archive in an unknown format");
            }
            out.write(chunk.payload());
            link.send(new Outgoing(chunk.ackSubject(), List.of(), new byte[0]));
        }
    }

    private static void requireSuccess(Delivery end) throws SnapshotException {
        for (Map.Entry<String, String> header : end.headers()) {
            if (header.getKey().equals(Delivery.STATUS) && !header.getValue().startsWith("2")) {
                throw new SnapshotException("its leader ended the snapshot with status " + header.getValue());
            }
        }
    }
}
