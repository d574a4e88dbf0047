package dev.stationmaster.engine.deadletter;

import dev.stationmaster.engine.jsapi.ApiRefusal;
import dev.stationmaster.engine.jsapi.RequestBody;
import dev.stationmaster.engine.message.ClientIdentity;
import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.router.Router;
import dev.stationmaster.engine.router.Subscriber;
import dev.stationmaster.engine.router.Subscription;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Publishes copies to dead-letter stations and hears what became of them. Thread-safe.
final class StoredCopies implements Subscriber {
    private static final Logger LOG = LoggerFactory.getLogger(StoredCopies.class);

    /// Longer than a publish waits for its answer, whatever happens to the stream's group.
    private static final long PATIENCE_MILLIS = 6_000;

    /// The code of a refusal that says nothing of the message: the outcome is unknown.
    private static final int OUTCOME_UNKNOWN = 10077;

    private final Router router;
    private final ClientIdentity self;
    private final String inbox;
    private final AtomicLong nextId = new AtomicLong();
    private final Map<String, CompletableFuture<Boolean>> open = new ConcurrentHashMap<>();

    StoredCopies(Router router, int node) {
        this.router = router;
        this.self = ClientIdentity.ofNode(node);
        this.inbox = "_SM.COPY." + node + "."
                + Long.toString(ThreadLocalRandom.current().nextLong(1L << 40), 36) + ".";
    }

    /// Listens for answers. Called once, before the first copy.
    void start() {
        router.subscribe(inbox + "*", "", this);
    }

    /// Publishes a copy.
    ///
    /// @return whether nothing is left to be done: it is stored, or its station never takes it. Never fails.
    CompletableFuture<Boolean> store(Message copy) {
        String reply = inbox + Long.toString(nextId.incrementAndGet(), 36);
        CompletableFuture<Boolean> settled = new CompletableFuture<>();
        open.put(reply, settled);
        router.publish(new Message(copy.subject(), reply, copy.headers(), copy.payload()), self);
        return settled.completeOnTimeout(false, PATIENCE_MILLIS, TimeUnit.MILLISECONDS)
                .whenComplete((ignored, failure) -> open.remove(reply));
    }

    @Override
    public void deliver(Subscription subscription, Message answer) {
        CompletableFuture<Boolean> settled = open.get(answer.subject());
        if (settled != null) {
            settled.complete(isSettled(answer));
        }
    }

    private static boolean isSettled(Message answer) {
        try {
            RequestBody error = RequestBody.parse(answer.payload()).object("error");
            if (error == null) {
                return answer.payload().length > 0;
            }
            if (error.number("code", 0) == 503 || error.number("err_code", 0) == OUTCOME_UNKNOWN) {
                return false;
            }
            LOG.warn(
                    "A dead-letter station rejected the copy of a dead letter: {}. The dead letter is still in the database",
                    error.string("description"));
            return true;
        } catch (ApiRefusal notJson) {
            return false;
        }
    }
}
