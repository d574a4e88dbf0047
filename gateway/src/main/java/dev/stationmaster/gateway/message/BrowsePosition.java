package dev.stationmaster.gateway.message;

import dev.stationmaster.engine.contract.BrowseRequest;
import dev.stationmaster.engine.contract.BrowseRequest.Direction;
import dev.stationmaster.engine.contract.BrowseRequest.Start;
import dev.stationmaster.engine.input.Instants;
import dev.stationmaster.engine.input.InvalidInputException;
import dev.stationmaster.gateway.Refusal;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/// Where a page of messages begins: a direction, and the next sequence of each partition.
///
/// As text: `newest`, `oldest`, `seq:120`, `time:1700000000000`, `time:2026-12-24`, or a cursor of a former page such
/// as
/// `down:1=118,2=40`.
///
/// @param next by partition, empty where the text names no sequences
public record BrowsePosition(Kind kind, long value, TreeMap<Integer, Long> next) {

    public enum Kind {
        NEWEST,
        OLDEST,
        SEQUENCE,
        TIME,
        UP,
        DOWN
    }

    /// @throws Refusal `INVALID` for another text
    public static BrowsePosition parse(String text) {
        try {
            int colon = text.indexOf(':');
            String word = colon < 0 ? text : text.substring(0, colon + 1);
            String rest = text.substring(word.length());
            return switch (word) {
                case "newest" -> new BrowsePosition(Kind.NEWEST, 0, new TreeMap<>());
                case "oldest" -> new BrowsePosition(Kind.OLDEST, 0, new TreeMap<>());
                case "seq:" -> new BrowsePosition(Kind.SEQUENCE, sequence(rest), new TreeMap<>());
                case "time:" -> new BrowsePosition(Kind.TIME, millis(rest), new TreeMap<>());
                case "up:" -> new BrowsePosition(Kind.UP, 0, sequences(rest));
                case "down:" -> new BrowsePosition(Kind.DOWN, 0, sequences(rest));
                default -> throw new NumberFormatException(word);
            };
        } catch (NumberFormatException _) {
            throw Refusal.invalid("Invalid position '" + text
                    + "': expected newest, oldest, seq:<sequence>, time:<time>, or the cursor of a previous page");
        } catch (InvalidInputException e) {
            throw Refusal.invalid(String.valueOf(e.getMessage()));
        }
    }

    private static long sequence(String text) {
        long sequence = Long.parseLong(text);
        if (sequence < 0) {
            throw new NumberFormatException(text);
        }
        return sequence;
    }

    private static long millis(String text) {
        return text.matches("[+-]?\\d+")
                ? Long.parseLong(text)
                : Instants.parse(text, ZoneOffset.UTC, Instant.now()).toEpochMilli();
    }

    private static TreeMap<Integer, Long> sequences(String text) {
        TreeMap<Integer, Long> next = new TreeMap<>();
        for (String part : text.split(",")) {
            int equals = part.indexOf('=');
            if (equals < 1) {
                throw new NumberFormatException(part);
            }
            next.put(Integer.parseInt(part.substring(0, equals)), sequence(part.substring(equals + 1)));
        }
        return next;
    }

    /// Whether there is anything to read from this partition: a cursor leaves out those that were read to their end.
    boolean names(int partition) {
        return (kind != Kind.UP && kind != Kind.DOWN) || next.containsKey(partition);
    }

    /// What to ask a partition's leader.
    BrowseRequest request(int partition, int messagesMax, int bytesMax, int payloadBytesMax, String where) {
        Start start = switch (kind) {
            case NEWEST, OLDEST -> Start.END;
            case SEQUENCE, UP, DOWN -> Start.SEQUENCE;
            case TIME -> Start.TIME;
        };
        long at = switch (kind) {
            case NEWEST, OLDEST -> 0;
            case SEQUENCE -> value;
            case TIME -> TimeUnit.MILLISECONDS.toNanos(value);
            case UP, DOWN -> next.getOrDefault(partition, 0L);
        };
        Direction direction = isDown() ? Direction.DOWN : Direction.UP;
        return new BrowseRequest(direction, start, at, messagesMax, bytesMax, payloadBytesMax, where);
    }

    /// Asks for the last message up to and with this place; of a time all of its millisecond counts.
    BrowseRequest lastUntilHere() {
        return switch (kind) {
            case SEQUENCE -> new BrowseRequest(Direction.DOWN, Start.SEQUENCE, value, 1, 1, 0);
            case TIME -> {
                Instant last = Instant.ofEpochMilli(value).plusMillis(1).minusNanos(1);
                yield new BrowseRequest(Direction.DOWN, Start.TIME, Instants.toEpochNanosSaturated(last), 1, 1, 0);
            }
            case NEWEST -> new BrowseRequest(Direction.DOWN, Start.END, 0, 1, 1, 0);
            case OLDEST, UP, DOWN -> throw new IllegalStateException(kind + " is not an end position");
        };
    }

    boolean isDown() {
        return kind == Kind.NEWEST || kind == Kind.DOWN;
    }

    /// A cursor in the same direction.
    static String cursor(boolean down, TreeMap<Integer, Long> next) {
        StringBuilder text = new StringBuilder(down ? "down:" : "up:");
        next.forEach((partition, sequence) -> text.append(text.charAt(text.length() - 1) == ':' ? "" : ",")
                .append(partition)
                .append('=')
                .append(sequence));
        return text.toString();
    }
}
