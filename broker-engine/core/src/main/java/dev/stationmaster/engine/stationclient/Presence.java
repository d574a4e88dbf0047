package dev.stationmaster.engine.stationclient;

import dev.stationmaster.engine.message.TopicKeys;
import dev.stationmaster.engine.router.Router;
import dev.stationmaster.engine.router.Subscription;

/// Counts the users of something on all linked nodes, without a log write. Each is a member of a queue group, so
/// other nodes learn of it within the link's latency and forget it when the link breaks. Thread-safe.
public final class Presence {
    /// The key of the nodes that have had an MQTT client since they started, or keep MQTT sessions.
    public static final String TOPIC_SERVERS = "topic-servers";

    private static final String PREFIX = "_SM.PRESENT.";
    private static final String QUEUE = "present";

    private final Router router;

    Presence(Router router) {
        this.router = router;
    }

    /// @return leaves again; only its first run counts
    public Runnable enter(String key) {
        Subscription subscription = router.subscribe(PREFIX + TopicKeys.toTokens(key), QUEUE, (_, _) -> {});
        return () -> router.unsubscribe(subscription);
    }

    public int count(String key) {
        return router.memberCount(PREFIX + TopicKeys.toTokens(key), QUEUE);
    }
}
