package dev.stationmaster.engine.stationclient;

import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.router.Router;
import dev.stationmaster.engine.router.Subscription;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/// Inboxes that every node can send to. Nothing is stored, so a message arrives at most once. Knowing an inbox's
/// random ID is the right to send to it; restricted NATS users cannot use its subject. Thread-safe.
public final class ReplyInboxes {
    private static final String PREFIX = "_SM.REPLY.";
    private static final int ID_BYTES = 16;
    private static final Pattern ID = Pattern.compile("[0-9a-f]{" + 2 * ID_BYTES + "}");

    private final Router router;
    private final SecureRandom random = new SecureRandom();

    /// An open inbox.
    public final class Inbox {
        private final Subscription subscription;

        private Inbox(Subscription subscription) {
            this.subscription = subscription;
        }

        public String id() {
            return subscription.pattern().substring(PREFIX.length());
        }

        public void close() {
            router.unsubscribe(subscription);
        }
    }

    ReplyInboxes(Router router) {
        this.router = router;
    }

    /// @param receiver runs on any thread and must not block; an unrestricted NATS user can send it any bytes
    public Inbox open(Consumer<byte[]> receiver) {
        byte[] id = new byte[ID_BYTES];
        random.nextBytes(id);
        String subject = PREFIX + HexFormat.of().formatHex(id);
        return new Inbox(router.subscribe(subject, "", (_, message) -> receiver.accept(message.payload())));
    }

    public boolean isOpen(String id) {
        return ID.matcher(id).matches() && router.hasInterest(PREFIX + id);
    }

    /// @return false if no such inbox is open
    public boolean send(String id, byte[] message) {
        return ID.matcher(id).matches() && router.deliver(PREFIX + id, Message.of(PREFIX + id, message));
    }
}
