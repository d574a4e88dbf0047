package dev.stationmaster.gateway.message;

import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.broker.BrokerException;
import dev.stationmaster.gateway.broker.BrokerLink;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/// Somebody who follows a station's messages: a position in each partition, and nothing else. No consumer is
/// involved, and a slow reader holds no more than a page.
///
/// Every message comes once, in order within its partition. Where messages were removed before he came to
/// them, he is told which. Confined to the thread that serves him.
public final class Tail {
    private static final int MESSAGES_MAX = 1000;
    /// Held for as long as the follower does not read.
    private static final int PAGE_BYTES = 256 * 1024;
    /// Larger payloads are read one by one, when their turn has come.
    private static final int AT_ONCE_BYTES = 64 * 1024;

    private static final Duration CHECK_AFTER = Duration.ofSeconds(10);

    /// What a follower hears of.
    ///
    /// `position` is where he stands behind it, for [Tails#open].
    public sealed interface Item {
        String position();

        record Stored(StoredMessage message, String position) implements Item {}

        /// Messages that are gone, both ends included.
        record Missed(int partition, long first, long last, String position) implements Item {}
    }

    private final MessageBrowser browser;
    private final StationsReply.Station station;
    private final TreeMap<Integer, Long> next;
    private final BrokerLink caller;
    private final Runnable check;
    private long checkedNanos = System.nanoTime();

    /// @param next sequence by partition, for all of them
    /// @param caller his own connection, which is closed when he is removed or changed
    /// @param check throws when the follower may not read any longer
    Tail(
            MessageBrowser browser,
            StationsReply.Station station,
            TreeMap<Integer, Long> next,
            BrokerLink caller,
            Runnable check) {
        this.caller = caller;
        this.browser = browser;
        this.station = station;
        this.next = next;
        this.check = check;
    }

    public String position() {
        return BrowsePosition.cursor(false, next);
    }

    /// What came since the last call; empty when there is nothing new.
    ///
    /// @throws Refusal `UNKNOWN` when the station is gone, `UNAVAILABLE` when a partition cannot be read now
    /// @throws BrokerException when the follower may not read any longer, or
    ///     no broker answers
    public List<Item> next() throws InterruptedException {
        BrowsePosition from = new BrowsePosition(BrowsePosition.Kind.UP, 0, new TreeMap<>(next));
        List<Item> items = new ArrayList<>();
        MessageBrowser.Page page = browser.page(station, 0, from, MESSAGES_MAX, AT_ONCE_BYTES, PAGE_BYTES, "");
        // After the reading, so that he gets nothing that was stored since he may not.
        if (!caller.isOpen() || System.nanoTime() - checkedNanos > CHECK_AFTER.toNanos()) {
            check.run();
            checkedNanos = System.nanoTime();
        }
        boolean hasSchedules = page.looked() > page.messages().size();
        for (StoredMessage message : page.messages()) {
            long expected = next.getOrDefault(message.partition(), message.sequence());
            if (hasSchedules) {
                expected = skipSchedules(message.partition(), expected, message.sequence());
            }
            if (message.sequence() > expected) {
                next.put(message.partition(), message.sequence());
                items.add(new Item.Missed(message.partition(), expected, message.sequence() - 1, position()));
            }
            next.put(message.partition(), message.sequence() + 1);
            items.add(new Item.Stored(message, position()));
        }
        if (hasSchedules && page.next().isEmpty()) {
            // Once a schedule has fired, its sequence cannot be told from that of a removed message.
            page.ends()
                    .forEach((partition, last) -> next.computeIfPresent(
                            partition, (_, expected) -> skipSchedules(partition, expected, last + 1)));
        }
        return items;
    }

    /// Pending schedules take up sequences, but are not missed messages. Returns `from` if it cannot tell.
    private long skipSchedules(int partition, long from, long toExclusive) {
        try {
            return from < toExclusive ? browser.skipSchedules(station, partition, from) : from;
        } catch (Refusal | BrokerException _) {
            // Failing here would lose the messages of this page that the position has already passed.
            return from;
        }
    }

    /// The message with its whole payload; empty when it was removed meanwhile, or is damaged.
    public Optional<StoredMessage> whole(StoredMessage message) throws InterruptedException {
        if (message.isWhole()) {
            return Optional.of(message);
        }
        try {
            return Optional.of(browser.message(station, message.partition(), message.sequence()));
        } catch (Refusal e) {
            if (e.kind() == Refusal.Kind.UNAVAILABLE) {
                throw e;
            }
            return Optional.empty();
        }
    }
}
