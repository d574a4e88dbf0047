package dev.stationmaster.gateway.broker;

import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.broker.BrokerException.Kind;
import io.nats.client.Connection;
import io.nats.client.Message;
import io.nats.client.Subscription;
import io.nats.client.support.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// Sends one pull request and collects its messages, bounded in count and in bytes.
public final class NatsPull {
    private static final Duration PULL_GRACE = Duration.ofSeconds(2);
    /// How often a pull that waits looks whether anybody still wants it.
    private static final long LOOK_UP_NANOS = 100_000_000;
    private static final int NO_RESPONDERS_STATUS = 503;

    private NatsPull() {}

    /// @param c opened by [NatsConnections]
    /// @throws BrokerException `NO_RESPONDERS` when the stream or consumer does not exist or has no leader
    /// @throws IllegalStateException when the connection is closed
    public static List<Delivery> fetch(Connection c, Pull pull) throws InterruptedException {
        List<Delivery> got = new ArrayList<>();
        Subscription inbox = c.subscribe(c.createInbox());
        try {
            inbox.setPendingLimits(-1, -1);
            c.publish(
                    "$JS.API.CONSUMER.MSG.NEXT." + pull.stream() + "." + pull.durable(),
                    inbox.getSubject(),
                    pullBody(pull));
            long end = System.nanoTime() + pull.expires().plus(PULL_GRACE).toNanos();
            while (got.size() < pull.batch()) {
                long left = end - System.nanoTime();
                // Without a listener on the inbox the broker drops the pull, and no message is spent on it.
                if (left <= 0 || pull.isGivenUp().getAsBoolean()) {
                    break;
                }
                Message message = inbox.nextMessage(Duration.ofNanos(Math.min(left, LOOK_UP_NANOS)));
                if (message == null) {
                    continue;
                }
                if (!message.isStatusMessage()) {
                    got.add(delivery(message));
                } else if (isEnd(pull, message.getStatus(), got.isEmpty())) {
                    break;
                }
            }
        } catch (IllegalStateException e) {
            if (got.isEmpty()) {
                throw e;
            }
        } finally {
            unsubscribe(inbox);
        }
        return got;
    }

    private static byte[] pullBody(Pull pull) {
        Map<String, Object> body = new LinkedHashMap<>();
        body.put("batch", pull.batch());
        body.put("max_bytes", pull.bytesMax());
        if (!pull.expires().isZero()) {
            body.put("expires", pull.expires().toNanos());
        }
        body.put("no_wait", true);
        return Json.bytes(body);
    }

    private static boolean isEnd(Pull pull, Status status, boolean gotNothing) {
        if (status.isHeartbeat() || status.isFlowControl()) {
            return false;
        }
        boolean consumerGone = status.getCode() == NO_RESPONDERS_STATUS
                || status.getMessage().toLowerCase(Locale.ROOT).contains("consumer deleted");
        if (consumerGone && gotNothing) {
            throw new BrokerException(
                    Kind.NO_RESPONDERS,
                    "consumer " + pull.durable() + " on stream " + pull.stream() + " does not exist or has no leader");
        }
        if (status.getCode() == 400) {
            throw new BrokerException(Kind.REFUSED, "nats: " + status.getMessage());
        }
        return true;
    }

    static Delivery delivery(Message message) {
        String reply = message.getReplyTo();
        List<Map.Entry<String, String>> headers = message.isStatusMessage()
                ? List.of(Map.entry(Delivery.STATUS, message.getStatus().getMessageWithCode()))
                : NatsHeaders.read(message);
        return new Delivery(message.getSubject(), reply == null ? "" : reply, headers, message.getData());
    }

    private static void unsubscribe(Subscription inbox) {
        try {
            inbox.unsubscribe();
        } catch (IllegalStateException _) {
            // The connection closed meanwhile; its subscriptions went with it.
        }
    }
}
