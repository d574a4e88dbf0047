package dev.stationmaster.engine.mqtt;

import dev.stationmaster.engine.stationclient.RecordTable;
import dev.stationmaster.engine.stationclient.StationClient;
import dev.stationmaster.engine.stationclient.StoredRecord;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// A session's unfinished QoS 2 exchanges, in both directions. A persistent session writes all of it to one record
/// before each next step; the changes made during one write share the next. Confined to the event loop.
///
/// A publish is stored before that is recorded, so it carries a message ID that a resend gets again: the session, the
/// packet ID and a generation. The generation advances with the PUBREL, and is durable before the PUBCOMP lets the
/// client reuse the packet ID. Packet IDs share 64 counters, which keeps the record small.
final class Qos2State {
    static final String TABLE = "mqtt_packets";

    private static final int COUNTERS = Long.SIZE;

    /// Of earlier connections. Most never come again, so they must not pile up.
    private static final int RECEIVED_KEPT = 32;

    private final StationClient client;
    private final String key;

    /// Null unless the session is persistent.
    private final @Nullable RecordTable table;

    private final String sessionId;
    private final Map<Integer, Incoming> incoming = new HashMap<>();
    private final Map<Integer, Outgoing> outgoing = new LinkedHashMap<>();
    private final Set<MessagePosition> received = new LinkedHashSet<>(0);
    private final BitSet releasedSinceResume = new BitSet(0);
    private long[] generations = new long[0];
    private long[] generationsAtResume = generations;
    private ResumeState resume = ResumeState.NONE;
    private long revision = RecordTable.ANY;

    // One bit for each counter whose value is not durable yet.
    private long unsavedCounters;
    private long savingCounters;

    private List<CompletableFuture<Void>> waiting = new ArrayList<>(0);
    private boolean isSaving;
    private boolean hasChanged;

    /// A publish of the client that awaits its PUBREL.
    record Incoming(long generation, boolean stored) {}

    /// A delivery that awaits its PUBCOMP.
    ///
    /// @param position null if no group would deliver the message again
    /// @param released whether a resumed session continues with PUBREL instead of PUBLISH
    record Outgoing(@Nullable MessagePosition position, boolean released) {}

    /// The stored JSON; the maps are by packet ID.
    ///
    /// @param received see [#noteReceived]; oldest first
    record Image(
            int version,
            String session,
            long[] generations,
            Map<Integer, Incoming> incoming,
            Map<Integer, Outgoing> outgoing,
            @Nullable ResumeState resume,
            @Nullable List<MessagePosition> received) {
        Image(
                int version,
                String session,
                long[] generations,
                Map<Integer, Incoming> incoming,
                Map<Integer, Outgoing> outgoing,
                @Nullable ResumeState resume) {
            this(version, session, generations, incoming, outgoing, resume, null);
        }
    }

    /// @param sessionId `""` unless the session is persistent
    Qos2State(SessionScope scope, String sessionId, Optional<StoredRecord> stored) {
        this.client = scope.client();
        this.key = scope.name();
        this.table = sessionId.isEmpty() ? null : scope.services().stations().table(TABLE);
        this.sessionId = sessionId;
        if (stored.isPresent()) {
            revision = stored.get().revision();
            Image image = RecordJson.read(key, stored.get().value(), Image.class);
            if (image.session().equals(sessionId)) {
                generationsAtResume = image.generations();
                generations = generationsAtResume.clone();
                incoming.putAll(image.incoming());
                outgoing.putAll(image.outgoing());
                resume = Objects.requireNonNullElse(image.resume(), ResumeState.NONE);
                List<MessagePosition> earlier = Objects.requireNonNullElse(image.received(), List.of());
                received.addAll(earlier.subList(Math.max(0, earlier.size() - RECEIVED_KEPT), earlier.size()));
            }
        }
    }

    boolean isDurable() {
        return table != null;
    }

    int incomingCount() {
        return incoming.size();
    }

    boolean hasIncoming(int packetId) {
        return incoming.containsKey(packetId);
    }

    /// Whether a PUBLISH with this ID must not be published again.
    boolean isDuplicate(int packetId) {
        Incoming known = incoming.get(packetId);
        return known != null && (known.stored() || !isDurable());
    }

    /// If not, [#save] must complete before [#beginIncoming].
    boolean isGenerationSaved(int packetId) {
        return ((unsavedCounters | savingCounters) & (1L << (packetId % COUNTERS))) == 0;
    }

    /// @param isResent the DUP flag
    /// @return the message ID; `""` if the session cannot be resumed and so needs none
    String beginIncoming(int packetId, boolean isResent) {
        // PUBRELs since the resume may have advanced the counter that the first attempt used.
        long[] counters = isResent && !releasedSinceResume.get(packetId) ? generationsAtResume : generations;
        Incoming begun = incoming.computeIfAbsent(
                packetId, _ -> new Incoming(counters.length == 0 ? 0 : counters[packetId % COUNTERS], false));
        return isDurable() ? ApplicationMessage.ID_PREFIX + sessionId + ":" + packetId + ":" + begun.generation() : "";
    }

    void onIncomingStored(int packetId) {
        incoming.computeIfPresent(packetId, (_, known) -> new Incoming(known.generation(), true));
        hasChanged = true;
    }

    /// After a PUBREL, or a refusal.
    ///
    /// @return whether the ID was in use
    boolean endIncoming(int packetId) {
        if (incoming.remove(packetId) == null) {
            return false;
        }
        if (isDurable()) {
            generations = generations.length == COUNTERS ? generations : new long[COUNTERS];
            generations[packetId % COUNTERS]++;
            unsavedCounters |= 1L << (packetId % COUNTERS);
            releasedSinceResume.set(packetId);
            hasChanged = true;
        }
        return true;
    }

    /// By packet ID, oldest first.
    Map<Integer, Outgoing> outgoing() {
        return Collections.unmodifiableMap(outgoing);
    }

    void putOutgoing(int packetId, Outgoing state) {
        hasChanged |= !state.equals(outgoing.put(packetId, state));
    }

    void endOutgoing(int packetId) {
        hasChanged |= outgoing.remove(packetId) != null;
    }

    /// The client has this message, but its group may not know that. Its exchange can end before the group delivers it
    /// again, so this outlives the exchange and the connection.
    void noteReceived(MessagePosition position) {
        hasChanged |= received.add(position);
    }

    boolean wasReceived(MessagePosition position) {
        return !received.isEmpty() && received.contains(position);
    }

    ResumeState resume() {
        return resume;
    }

    /// It shares the record, and is saved with it.
    void setResume(ResumeState state) {
        hasChanged |= !state.equals(resume);
        resume = state;
    }

    /// Completes when the state as of now is durable. The futures complete in the order of the calls.
    CompletableFuture<Void> save() {
        RecordTable records = table;
        if (records == null || (!hasChanged && !isSaving)) {
            return CompletableFuture.completedFuture(null);
        }
        CompletableFuture<Void> saved = new CompletableFuture<>();
        waiting.add(saved);
        if (!isSaving) {
            isSaving = true;
            client.executor().execute(() -> write(records));
        }
        return saved;
    }

    /// A later subscription gets a retained message again.
    private List<MessagePosition> receivedFromGroups() {
        return received.stream().filter(position -> !position.inRetained()).toList();
    }

    private void write(RecordTable records) {
        List<CompletableFuture<Void>> covered = waiting;
        waiting = new ArrayList<>(0);
        savingCounters = unsavedCounters;
        unsavedCounters = 0;
        CompletableFuture<Long> written = hasChanged
                ? records.put(
                        key,
                        RecordJson.write(new Image(
                                RecordJson.VERSION,
                                sessionId,
                                generations,
                                incoming,
                                outgoing,
                                resume,
                                receivedFromGroups())),
                        revision)
                : CompletableFuture.completedFuture(revision);
        hasChanged = false;
        client.onExecutor(written).whenComplete((newRevision, failure) -> {
            if (failure == null) {
                revision = newRevision;
                savingCounters = 0;
                covered.forEach(saved -> saved.complete(null));
            } else {
                hasChanged = true;
                unsavedCounters |= savingCounters;
                covered.forEach(saved -> saved.completeExceptionally(failure));
            }
            isSaving = !waiting.isEmpty();
            if (isSaving) {
                write(records);
            }
        });
    }
}
