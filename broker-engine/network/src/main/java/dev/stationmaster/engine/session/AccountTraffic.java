package dev.stationmaster.engine.session;

/// What the client connections of one account have done on this node since its start.
///
/// @param connections open now
/// @param subscriptions held now
public record AccountTraffic(
        long connections,
        long subscriptions,
        long subscriptionsAdded,
        long inMessages,
        long inBytes,
        long outMessages,
        long outBytes,
        long slowConsumers) {
    public static final AccountTraffic NONE = new AccountTraffic(0, 0, 0, 0, 0, 0, 0, 0);

    static AccountTraffic of(SessionReport report) {
        String reason = report.closedReason();
        boolean open = reason.isEmpty();
        boolean slow = reason.equals(ClosedReason.SLOW_CONSUMER_PENDING.text())
                || reason.equals(ClosedReason.SLOW_CONSUMER_DEADLINE.text());
        return new AccountTraffic(
                open ? 1 : 0,
                open ? report.subscriptions().size() : 0,
                report.subscriptionsAdded(),
                report.inMessages(),
                report.inBytes(),
                report.outMessages(),
                report.outBytes(),
                slow ? 1 : 0);
    }

    AccountTraffic plus(AccountTraffic other) {
        return new AccountTraffic(
                connections + other.connections,
                subscriptions + other.subscriptions,
                subscriptionsAdded + other.subscriptionsAdded,
                inMessages + other.inMessages,
                inBytes + other.inBytes,
                outMessages + other.outMessages,
                outBytes + other.outBytes,
                slowConsumers + other.slowConsumers);
    }
}
