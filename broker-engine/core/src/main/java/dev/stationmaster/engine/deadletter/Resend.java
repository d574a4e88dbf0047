package dev.stationmaster.engine.deadletter;

import dev.stationmaster.engine.contract.HeaderEdit;
import dev.stationmaster.engine.contract.ResentHeaders;
import dev.stationmaster.engine.message.HeaderBlock;
import dev.stationmaster.engine.message.HeaderBlock.Header;
import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.router.Router;
import dev.stationmaster.metadata.DeadLetter;
import dev.stationmaster.metadata.DeadLetterStore;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Sends dead letters once more to the groups that failed, on subjects of their own: not stored, without a
/// reply subject, so that the SDK acknowledges them by id. One large letter is in memory at a time.
/// Called on threads that may block.
public final class Resend {
    private static final Set<String> REPLACED_HEADERS =
            Set.of("$memphis_producedBy", "producedBy", "$memphis_pm_id", "$memphis_pm_cg_name");

    private static final Logger LOG = LoggerFactory.getLogger(Resend.class);
    private static final String PREFIX = "$memphis_dls_";

    private final DeadLetterStore store;
    private final Router router;
    private final LongAdder sent = new LongAdder();

    public Resend(DeadLetterStore store, Router router) {
        this.store = store;
        this.router = router;
    }

    /// What became of one letter.
    public enum Outcome {
        /// A member of some group got it.
        SENT,
        /// Nobody listened for it; it stays.
        NO_MEMBER,
        /// It is no dead letter any more.
        GONE,
        /// An earlier call had sent it; this one did not.
        MARKED_BEFORE,
        /// It could not be sent, as the log tells; it stays.
        FAILED
    }

    /// Letters that anybody sent at `since` or later are not sent again. So one wish may be repeated, by
    /// whoever did not hear the answer, and each letter leaves once. It leaves twice only where this node or the
    /// metadata went away just after it.
    ///
    /// @return by id, in the order of `ids`
    public Map<Long, Outcome> resend(Collection<Long> ids, Instant since) {
        return resend(ids, since, List.of());
    }

    /// The same with edited headers. The dead letters keep theirs.
    public Map<Long, Outcome> resend(Collection<Long> ids, Instant since, List<HeaderEdit> edits) {
        Set<Long> failed = new HashSet<>();
        Map<Long, Outcome> outcomes = new LinkedHashMap<>();
        store.resend(ids, since, letter -> reachesMember(letter, edits, failed)).forEach((id, outcome) -> {
            outcomes.put(
                    id,
                    switch (outcome) {
                        case SENT -> Outcome.SENT;
                        case UNSENT -> failed.contains(id) ? Outcome.FAILED : Outcome.NO_MEMBER;
                        case MARKED_BEFORE -> Outcome.MARKED_BEFORE;
                        case GONE -> Outcome.GONE;
                    });
        });
        sent.add(Collections.frequency(outcomes.values(), Outcome.SENT));
        return outcomes;
    }

    private boolean reachesMember(DeadLetter letter, List<HeaderEdit> edits, Set<Long> failed) {
        try {
            return reachesMember(letter, edits);
        } catch (RuntimeException e) {
            LOG.error("Failed to resend dead letter {}", letter.id(), e);
            failed.add(letter.id());
            return false;
        }
    }

    /// Letters sent since the start.
    public long sent() {
        return sent.sum();
    }

    private boolean reachesMember(DeadLetter letter, List<HeaderEdit> edits) {
        boolean taken = false;
        for (String group : letter.groups()) {
            taken |= resend(letter, group, headers(letter, group, edits));
        }
        return taken;
    }

    private boolean resend(DeadLetter letter, String group, byte[] headers) {
        String station = letter.station().replace('.', '#');
        String member = group.replace('.', '#');
        boolean current = deliver(PREFIX + station + "." + member, headers, letter.payload());
        boolean older = deliver(PREFIX + station + "_" + member, headers, letter.payload());
        return current || older;
    }

    private boolean deliver(String subject, byte[] headers, byte[] payload) {
        return router.deliver(subject, new Message(subject, "", headers, payload));
    }

    private static byte[] headers(DeadLetter letter, String group, List<HeaderEdit> edits) {
        List<Map.Entry<String, String>> stored = DeadLetterWriter.headerList(letter.headers()).stream()
                .map(header -> Map.entry(header.name(), header.value()))
                .toList();
        List<Header> headers = new ArrayList<>();
        ResentHeaders.edit(stored, edits)
                .forEach(header -> headers.add(new Header(header.getKey(), header.getValue())));
        // A message that was republished from an earlier resend has its ID, and clients acknowledge the first.
        headers.removeIf(header -> REPLACED_HEADERS.contains(header.name()));
        headers.add(new Header("$memphis_pm_id", Long.toString(letter.id())));
        headers.add(new Header("$memphis_pm_cg_name", group));
        headers.add(new Header("$memphis_producedBy", "$memphis_dls"));
        return HeaderBlock.of(headers);
    }
}
