package dev.stationmaster.desktop.feature.station;

import dev.stationmaster.desktop.link.MessageQuery;
import dev.stationmaster.desktop.preview.PreviewLink;
import dev.stationmaster.gateway.contract.MessagesView;
import dev.stationmaster.gateway.contract.MessagesView.Message;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// A station of three partitions in which message after message is stored, in turns, and a clock that goes on with it.
/// A search finds every so many-th message.
final class BusyStation extends PreviewLink {
    private static final int PARTITIONS = 3;

    /// How far a page of a search gets.
    private static final int LOOKED_MAX = 1_000;

    private final int matchEvery;
    private int stored;
    private long millis = NOW;
    private int handedOver;

    BusyStation(int matchEvery) {
        this.matchEvery = matchEvery;
    }

    /// Lets a second pass.
    void store(int messages) {
        stored += messages;
        millis += 1_000;
    }

    /// How many messages were read since this was asked last.
    int handedOver() {
        int since = handedOver;
        handedOver = 0;
        return since;
    }

    Clock clock() {
        return new Clock() {
            @Override
            public ZoneId getZone() {
                return ZoneOffset.UTC;
            }

            @Override
            public Clock withZone(ZoneId zone) {
                return this;
            }

            @Override
            public Instant instant() {
                return Instant.ofEpochMilli(millis);
            }
        };
    }

    @Override
    public MessagesView messages(String station, MessageQuery query) {
        MessagesView page = query.from().startsWith("up:") ? later(query) : newest(query);
        handedOver += page.messages().size();
        return page;
    }

    /// A search finds nothing old.
    private MessagesView newest(MessageQuery query) {
        List<Message> messages = new ArrayList<>();
        for (int i = stored - 1; i >= Math.max(0, stored - query.limit()) && !query.isSearch(); i--) {
            messages.add(message(i));
        }
        boolean isAll = query.isSearch() || stored <= query.limit();
        return new MessagesView(
                messages,
                isAll ? null : "down:" + (stored - query.limit()),
                query.isSearch() ? new MessagesView.Searched(stored, null) : null,
                ends(stored));
    }

    private MessagesView later(MessageQuery query) {
        int first = Stream.of(query.from().substring(3).split(","))
                .mapToInt(part -> Integer.parseInt(part.substring(part.indexOf('=') + 1)) - 1)
                .sum();
        List<Message> found = new ArrayList<>();
        int at = first;
        for (; at < stored && at < first + LOOKED_MAX && found.size() < query.limit(); at++) {
            if (at % matchEvery == 0) {
                found.add(message(at));
            }
        }
        return new MessagesView(
                found,
                at < stored ? new MessagesView(List.of(), null, null, ends(at)).later() : null,
                new MessagesView.Searched(at - first, null),
                ends(stored));
    }

    private static Map<Integer, Long> ends(int messages) {
        Map<Integer, Long> ends = new TreeMap<>();
        for (int partition = 1; partition <= PARTITIONS; partition++) {
            ends.put(partition, (long) (messages + PARTITIONS - partition) / PARTITIONS);
        }
        return ends;
    }

    private static Message message(int number) {
        return new Message(
                1 + number % PARTITIONS,
                1 + number / PARTITIONS,
                NOW + number,
                "checkout",
                1,
                List.of(),
                "",
                false,
                List.of());
    }
}
