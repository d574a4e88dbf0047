package dev.stationmaster.gateway.message;

import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.contract.ExportView;
import dev.stationmaster.gateway.contract.MessagePlace;
import dev.stationmaster.gateway.contract.MessagesView;
import dev.stationmaster.gateway.station.StationAdmin;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Whole messages for who takes them along, from old to new, a page at a time.
///
/// Nothing is kept here between two pages: the caller has both ends of what is left, so an export of any size survives
/// a leader that moves, and a gateway that starts anew. Thread-safe.
public final class ExportQuery {
    private final StationAdmin stations;
    private final MessageBrowser browser;

    public ExportQuery(StationAdmin stations, MessageBrowser browser) {
        this.stations = stations;
        this.browser = browser;
    }

    /// @param partition 0 for all
    /// @param from `oldest`, `seq:…`, `time:…`, or `next` of the page before
    /// @param until the last one: `newest` for that of now, `seq:…`, `time:…`, or `until` of the page before
    /// @param where filter, `""` for all messages
    public ExportView page(String name, int partition, String from, String until, String where)
            throws InterruptedException {
        return page(stations.get(name), partition, from, until, where);
    }

    ExportView page(StationsReply.Station station, int partition, String from, String until, String where)
            throws InterruptedException {
        String filter = MessagesQuery.checked(where, station.name());
        BrowsePosition start = BrowsePosition.parse(from);
        if (start.isDown()) {
            throw Refusal.invalid("An export runs from oldest to newest and cannot start at '" + from
                    + "'; use oldest, a sequence, a time, or the 'next' cursor of the previous page");
        }
        TreeMap<Integer, Long> ends = ends(station, partition, start, until);
        MessageBrowser.Page page = browser.toBeCompleted(station, partition, start, filter);
        List<MessagePlace> damaged = new ArrayList<>(page.damaged());
        List<ExportView.Message> messages = new ArrayList<>();
        for (StoredMessage message : page.messages()) {
            if (isWithin(ends, message.partition(), message.sequence())) {
                StoredMessage whole = whole(station, message, damaged);
                if (whole != null) {
                    messages.add(view(whole));
                }
            }
        }
        damaged.removeIf(place -> !isWithin(ends, place.partition(), place.sequence()));
        TreeMap<Integer, Long> rest = BrowsePosition.parse(page.position()).next();
        rest.entrySet().removeIf(next -> !isWithin(ends, next.getKey(), next.getValue()));
        boolean isDone = page.next().isEmpty() || rest.isEmpty();
        return new ExportView(
                messages,
                isDone ? null : BrowsePosition.cursor(false, rest),
                BrowsePosition.cursor(false, ends),
                isDone ? 0 : left(rest, ends),
                damaged);
    }

    private TreeMap<Integer, Long> ends(
            StationsReply.Station station, int partition, BrowsePosition start, String until) {
        BrowsePosition end = BrowsePosition.parse(until);
        if (end.kind() == start.kind() && end.value() < start.value()) {
            throw Refusal.invalid("The end of the export (until) is before its start (from)");
        }
        return switch (end.kind()) {
            case UP -> end.next();
            case NEWEST, SEQUENCE, TIME -> browser.ends(station, partition, end);
            case OLDEST, DOWN ->
                throw Refusal.invalid("An export cannot end at '" + until
                        + "'; use newest, a sequence, a time, or the 'until' cursor of the previous page");
        };
    }

    private static boolean isWithin(TreeMap<Integer, Long> ends, int partition, long sequence) {
        return sequence < ends.getOrDefault(partition, 0L);
    }

    private static long left(TreeMap<Integer, Long> rest, TreeMap<Integer, Long> ends) {
        return rest.entrySet().stream()
                .mapToLong(next -> ends.getOrDefault(next.getKey(), 0L) - next.getValue())
                .sum();
    }

    /// Null when it was removed meanwhile, or is damaged.
    private @Nullable StoredMessage whole(
            StationsReply.Station station, StoredMessage message, List<MessagePlace> damaged)
            throws InterruptedException {
        if (message.isWhole()) {
            return message;
        }
        try {
            return browser.message(station, message.partition(), message.sequence());
        } catch (Refusal e) {
            if (e.kind() == Refusal.Kind.REFUSED) {
                damaged.add(new MessagePlace(message.partition(), message.sequence()));
            } else if (e.kind() != Refusal.Kind.UNKNOWN) {
                throw e;
            }
            return null;
        }
    }

    private static ExportView.Message view(StoredMessage message) {
        String text = text(message.payload());
        return new ExportView.Message(
                message.partition(),
                message.sequence(),
                Instant.ofEpochSecond(0, message.stored().storedNanos()).toString(),
                message.stored().subject(),
                message.stored().headers().stream()
                        .map(header -> new MessagesView.Header(
                                header.name(), header.value(), header.nameBase64(), header.valueBase64()))
                        .toList(),
                text,
                text == null ? Base64.getEncoder().encodeToString(message.payload()) : null);
    }

    /// Null where the bytes are no UTF-8: they would not come back from a text.
    private static @Nullable String text(byte[] payload) {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(payload))
                    .toString();
        } catch (CharacterCodingException _) {
            return null;
        }
    }
}
