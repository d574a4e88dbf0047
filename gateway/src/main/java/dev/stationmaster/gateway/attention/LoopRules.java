package dev.stationmaster.gateway.attention;

import dev.stationmaster.engine.contract.ClientInfo;
import dev.stationmaster.engine.contract.ClientLookup.Found;
import dev.stationmaster.gateway.attention.ObservedGroup.Holding;
import dev.stationmaster.gateway.contract.AttentionView.Item;
import dev.stationmaster.gateway.contract.IncidentKinds;
import dev.stationmaster.gateway.contract.Rights;
import dev.stationmaster.gateway.watch.Phrases;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds the services that fail one message again and again: by disconnecting, by returning it, or by ignoring it.
record LoopRules(ObservedGroup group, Rights rights) {
    private static final int CRASHES_MIN = 3;

    /// Instances that are stopped together pass a message on too, but do not come back to fail again.
    private static final int RESTARTS_MIN = 2;

    private static final int RETURNS_MIN = 10;
    private static final long RETURNING_MILLIS_MIN = 5_000;
    private static final int TIMEOUTS_MIN = 4;

    /// A loop has ended if the message has not failed for this long, or for three ack waits.
    private static final long QUIET_MILLIS = 120_000;

    private static final String SUGGESTED_LIMIT = "--max-deliveries=5";

    /// One for each service: that of its first message.
    Stream<Item> items() {
        Map<List<Long>, List<Holding>> byMessage = new TreeMap<>(
                Comparator.<List<Long>, Long>comparing(List::getFirst).thenComparing(List::getLast));
        group.holders()
                .forEach(holding -> byMessage
                        .computeIfAbsent(
                                List.of(holding.sequence(), (long) holding.partition()), _ -> new ArrayList<>())
                        .add(holding));
        return byMessage.values().stream()
                .flatMap(holders -> ObservedGroup.byService(holders.stream(), Holding::client).stream())
                .flatMap(holders ->
                        crashLoop(holders).or(() -> returnLoop(holders)).or(() -> timeoutLoop(holders)).stream())
                .map(Item.Builder::build)
                .collect(Collectors.toMap(
                        item -> List.of(item.kind(), item.details().subject()),
                        item -> item,
                        (first, _) -> first,
                        LinkedHashMap::new))
                .values()
                .stream();
    }

    private Optional<Item.Builder> crashLoop(List<Holding> holders) {
        List<Holding> crashed =
                holders.stream().filter(holding -> crashes(holding) > 0).toList();
        long count = crashed.stream().mapToLong(LoopRules::crashes).sum();
        long firstEndMillis =
                crashed.stream().mapToLong(LoopRules::endMillis).min().orElse(0);
        long restarts = crashed.stream()
                .mapToLong(
                        holding -> crashes(holding) - (holding.connection().openedMillis() >= firstEndMillis ? 0 : 1))
                .sum();
        if (count < CRASHES_MIN || restarts < RESTARTS_MIN || isOver(crashed)) {
            return Optional.empty();
        }
        ClientInfo client = crashed.getFirst().client();
        boolean staysConnected =
                crashed.stream().anyMatch(holding -> holding.holder().departures() > 1);
        String verb = !staysConnected
                ? "disconnected"
                : client.protocol().equals(ClientInfo.AMQP) ? "closed its channel" : "stopped consuming";
        boolean heldOthers = heldOthers(crashed);
        String predicate = verb + " " + times(count, crashed) + " while holding " + message(crashed)
                + (heldOthers ? ", among others." : ".");
        Item.Builder item = item(IncidentKinds.CRASH_LOOP, crashed, count, predicate);
        return Optional.of(
                heldOthers
                        ? item.remedy(MemberRemedies.forCrashWithSeveral(client), group.command("info"))
                        : item.remedy(MemberRemedies.forCrashLoop(client), limitCommand(client)));
    }

    /// Whether the same connections ended with another message that keeps failing.
    private boolean heldOthers(List<Holding> crashed) {
        Holding first = crashed.getFirst();
        return group.holders().stream()
                .filter(other -> other.sequence() != first.sequence() || other.partition() != first.partition())
                .filter(other -> crashes(other) > 0)
                .anyMatch(other -> crashed.stream()
                        .anyMatch(holding -> holding.connection()
                                .ref()
                                .equals(other.connection().ref())));
    }

    private String[] limitCommand(ClientInfo client) {
        return MemberRemedies.canLimitDeliveries(client)
                ? group.command("edit", SUGGESTED_LIMIT)
                : group.command("info");
    }

    /// A node that ends a connection has its own reason, which another check reports.
    private static long crashes(Holding holding) {
        Found connection = holding.connection();
        if (connection.wasClosedByNode()) {
            return 0;
        }
        if (!MemberRemedies.hasAckWait(connection.client())) {
            return holding.holder().departures();
        }
        boolean closedWhileHolding = connection.closedMillis() != 0
                && connection.closedMillis() <= holding.holder().lastMillis();
        return holding.holder().timeouts() > 0 && closedWhileHolding ? 1 : 0;
    }

    /// When it first left with the message, as far as is known.
    private static long endMillis(Holding holding) {
        long closedMillis = holding.connection().closedMillis();
        return closedMillis == 0 ? holding.holder().lastMillis() : closedMillis;
    }

    private Optional<Item.Builder> returnLoop(List<Holding> holders) {
        List<Holding> returning = holders.stream()
                .filter(holding -> holding.holder().returns() > 0)
                .toList();
        long count = returning.stream()
                .mapToLong(holding -> holding.holder().returns())
                .sum();
        if (count < RETURNS_MIN
                || lastMillis(returning) - firstMillis(returning) < RETURNING_MILLIS_MIN
                || isOver(returning)) {
            return Optional.empty();
        }
        ClientInfo client = returning.getFirst().client();
        String verb = client.protocol().equals(ClientInfo.AMQP) ? "requeued " : "returned ";
        String span = Phrases.span(lastMillis(returning) - firstMillis(returning));
        return Optional.of(item(
                        IncidentKinds.RETRY_LOOP,
                        returning,
                        count,
                        verb + message(returning) + ", " + times(count, returning) + " in " + span + ".")
                .remedy(MemberRemedies.forRetryLoop(client), limitCommand(client)));
    }

    /// With a limit of deliveries, leaving a message unacknowledged is a way to retry it. A member that replies to
    /// nothing, or too late, has another fault.
    private Optional<Item.Builder> timeoutLoop(List<Holding> holders) {
        List<Holding> ignoring = holders.stream()
                .filter(holding -> holding.holder().timeouts() > 0
                        && MemberRemedies.hasAckWait(holding.client())
                        && isPunctual(holding))
                .toList();
        long count = ignoring.stream()
                .mapToLong(holding -> holding.holder().timeouts())
                .sum();
        if (group.figures().maxDeliver() > 0 || count < TIMEOUTS_MIN || isOver(ignoring)) {
            return Optional.empty();
        }
        String predicate = "received " + message(ignoring) + ", " + times(count, ignoring)
                + ", and did not acknowledge it within the ack wait of " + Phrases.span(group.ackWaitMillis()) + ".";
        return Optional.of(item(IncidentKinds.RETRY_LOOP, ignoring, count, predicate)
                .remedy(
                        MemberRemedies.forIgnoredMessage(ignoring.getFirst().client()),
                        group.command("edit", SUGGESTED_LIMIT)));
    }

    private boolean isPunctual(Holding holding) {
        return group.members().stream()
                .filter(member -> member.isPresent()
                        && member.connection().ref().equals(holding.connection().ref()))
                .anyMatch(
                        member -> member.state().replies() > 0 && member.state().lateAcks() == null);
    }

    private boolean isOver(List<Holding> holders) {
        long atMillis =
                group.holders().stream().mapToLong(Holding::atMillis).max().orElse(0);
        return atMillis - lastMillis(holders) > Math.max(QUIET_MILLIS, 3 * group.ackWaitMillis());
    }

    private Item.Builder item(String kind, List<Holding> holders, long count, String predicate) {
        return group.item(kind, holders.stream().map(Holding::client).toList(), predicate, rights)
                .message(holders.getFirst().partition(), holders.getFirst().sequence())
                .count(count)
                .sinceMillis(firstMillis(holders))
                .latestMillis(lastMillis(holders))
                .dismissible(rights.mayWrite(group.station()));
    }

    private String message(List<Holding> holders) {
        Holding first = holders.getFirst();
        return "message " + first.sequence() + group.within(List.of(first.partition())) + " of "
                + group.place(first.client());
    }

    private static String times(long count, List<Holding> holders) {
        return (holders.stream().anyMatch(Holding::isPartial) ? "at least " : "") + ItemText.count(count, "time");
    }

    private static long firstMillis(List<Holding> holders) {
        return holders.stream()
                .mapToLong(holding -> holding.holder().firstMillis())
                .min()
                .orElse(0);
    }

    private static long lastMillis(List<Holding> holders) {
        return holders.stream()
                .mapToLong(holding -> holding.holder().lastMillis())
                .max()
                .orElse(0);
    }
}
