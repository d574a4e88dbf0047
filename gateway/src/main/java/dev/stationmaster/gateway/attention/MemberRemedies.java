package dev.stationmaster.gateway.attention;

import dev.stationmaster.engine.contract.ClientInfo;

/// What the developer of a group's member should change, in the terms of its protocol.
final class MemberRemedies {
    static final String UNLESS_PAUSED = " If it was only paused, as in a debugger, no change is needed.";

    private static final String OR_LIMIT = " Until then, set a limit of deliveries to end the loop.";

    private MemberRemedies() {}

    /// For the other protocols, the node renews a delivery as long as the client is connected.
    static boolean hasAckWait(ClientInfo client) {
        return client.protocol().equals(ClientInfo.NATS) || isSdk(client);
    }

    /// The group of an MQTT session has no max deliveries.
    static boolean canLimitDeliveries(ClientInfo client) {
        return !client.protocol().equals(ClientInfo.MQTT);
    }

    static String forCrashLoop(ClientInfo client) {
        return "Catch the error that this message causes, and " + rejecting(client) + "." + orLimit(client);
    }

    /// A limit of deliveries would give up the harmless messages too.
    static String forCrashWithSeveral(ClientInfo client) {
        String single = switch (client.protocol()) {
            case ClientInfo.AMQP -> "set the prefetch to 1";
            case ClientInfo.MQTT -> "set Receive Maximum (MQTT 5) to 1";
            case ClientInfo.GRPC -> "join with a credit of 1";
            case ClientInfo.SDK -> "set the batch size to 1";
            default -> "fetch one message at a time";
        };
        return "Catch the error that one of these messages causes, and " + rejecting(client) + ". To find it, " + single
                + ".";
    }

    static String forRetryLoop(ClientInfo client) {
        return "If a retry cannot help, " + rejecting(client) + "." + orLimit(client);
    }

    static String forIgnoredMessage(ClientInfo client) {
        return "If the handler fails, " + rejecting(client) + "." + orLimit(client);
    }

    private static String orLimit(ClientInfo client) {
        return canLimitDeliveries(client) ? OR_LIMIT : "";
    }

    private static String rejecting(ClientInfo client) {
        return switch (client.protocol()) {
            case ClientInfo.AMQP -> "reject it with requeue=false";
            case ClientInfo.MQTT -> "acknowledge it, in MQTT 5 with an error code";
            case ClientInfo.GRPC -> "settle it with ACTION_REJECT";
            case ClientInfo.SDK -> "call deadLetter() on it";
            default -> "call term() on it";
        };
    }

    static String forNoAcks(ClientInfo client) {
        return switch (client.protocol()) {
            case ClientInfo.AMQP -> "Answer each delivery with basic.ack or basic.reject, also when the handler fails.";
            case ClientInfo.MQTT -> "Let the message callback return, or with manual acks acknowledge each message.";
            case ClientInfo.GRPC -> "Send a Settle for each delivery, also when the handler fails.";
            default -> "Call ack() on each message that it has processed.";
        };
    }

    static String forHoarding(ClientInfo client) {
        return switch (client.protocol()) {
            case ClientInfo.AMQP -> "Limit its prefetch with basic.qos, for example to 10.";
            case ClientInfo.MQTT -> "Lower its Receive Maximum (MQTT 5), for example to 10.";
            case ClientInfo.GRPC -> "Join with less credit, for example 10.";
            case ClientInfo.SDK -> "Lower its batch size, for example to 10.";
            default -> "Fetch fewer messages at once, for example 10.";
        };
    }

    static String forLargeBatch(ClientInfo client, long messages, boolean isPush) {
        if (isPush) {
            return "Lower the consumer's max_ack_pending to " + messages + " for each instance.";
        }
        return isSdk(client)
                ? "Lower its batch size to " + messages + "."
                : "Fetch at most " + ItemText.count(messages, "message") + " at once.";
    }

    static String forSlowWork(ClientInfo client, long seconds) {
        return isSdk(client)
                ? "Raise the consumer's maximum ack time to " + seconds * 1_000 + " ms."
                : "Lengthen the consumer's ack_wait to " + seconds + " s.";
    }

    private static boolean isSdk(ClientInfo client) {
        return client.protocol().equals(ClientInfo.SDK);
    }
}
