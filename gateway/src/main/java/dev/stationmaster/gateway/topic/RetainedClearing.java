package dev.stationmaster.gateway.topic;

import dev.stationmaster.engine.contract.RetainedRequests;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.contract.ClearRetained;
import dev.stationmaster.gateway.contract.Rights;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/// Clears the retained messages that match a filter and that the caller may read and write. Thread-safe.
public final class RetainedClearing {
    private static final int REQUEST_MAX = 10_000;
    private static final int BATCH = 200;
    private static final Duration LISTING_TIMEOUT = Duration.ofSeconds(4);
    private static final Duration BUDGET = Duration.ofSeconds(4);

    private final TopicIndex index;

    private record Matches(List<RetainedRequests.Change> allowed, long forbidden, boolean isComplete) {}

    public RetainedClearing(TopicIndex index) {
        this.index = index;
    }

    public ClearRetained.Result clear(ClearRetained request, Rights rights) {
        String filter = Objects.requireNonNullElse(request.filter(), "");
        if (filter.isEmpty()) {
            throw Refusal.invalid("Field 'filter' is required: a topic, or an MQTT filter such as home/#");
        }
        TopicSelection selection = TopicSelection.filter(filter, true);
        Matches matches = index.read(TopicIndex.Freshness.RECENT, rights, (catalog, access) -> {
            if (!rights.writesSome() || (TopicSelection.isTopic(filter) && !access.mayClear(filter))) {
                throw forbidden(rights, filter);
            }
            return find(selection, catalog, access);
        });
        List<RetainedRequests.Change> allowed = matches.allowed();
        if (allowed.isEmpty() && matches.forbidden() > 0) {
            throw forbidden(rights, filter);
        }
        if (Objects.requireNonNullElse(request.dryRun(), false)) {
            return new ClearRetained.Result(allowed.size(), 0, matches.forbidden(), !matches.isComplete());
        }
        long deadline = System.nanoTime() + BUDGET.toNanos();
        int cleared = 0;
        try {
            while (cleared < Math.min(allowed.size(), REQUEST_MAX) && System.nanoTime() - deadline < 0) {
                int end = Math.min(allowed.size(), cleared + BATCH);
                index.requests().clearRetained(allowed.subList(cleared, end));
                cleared = end;
            }
        } catch (Refusal e) {
            // A partial result is audited, and the caller's next request reports a lasting failure.
            if (cleared == 0) {
                throw e;
            }
        } finally {
            index.invalidate();
        }
        return new ClearRetained.Result(cleared, allowed.size() - cleared, matches.forbidden(), !matches.isComplete());
    }

    private static Matches find(TopicSelection selection, TopicCatalog catalog, TopicAccess access) {
        catalog.catchUpRetained(LISTING_TIMEOUT);
        List<RetainedRequests.Change> allowed = new ArrayList<>();
        long[] forbidden = {0};
        catalog.visit(selection, access, topic -> {
            if (access.mayClear(topic.name())) {
                allowed.add(Objects.requireNonNull(topic.retained()));
            } else {
                forbidden[0]++;
            }
            return true;
        });
        return new Matches(allowed, forbidden[0], !catalog.isRetainedTruncated());
    }

    private static Refusal forbidden(Rights rights, String filter) {
        return Refusal.forbidden("User " + rights.user() + " has no write permission for the topics of " + filter);
    }
}
