package dev.stationmaster.gateway.rest;

import dev.stationmaster.engine.contract.BrowsePage;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.auth.Session;
import dev.stationmaster.gateway.broker.BrokerException;
import dev.stationmaster.gateway.broker.BrokerException.Kind;
import dev.stationmaster.gateway.endpoint.Parameter;
import dev.stationmaster.gateway.http.Request;
import dev.stationmaster.gateway.http.Response;
import dev.stationmaster.gateway.message.StoredMessage;
import dev.stationmaster.gateway.message.Tail;
import dev.stationmaster.gateway.message.Tail.Item;
import dev.stationmaster.gateway.message.Tails;
import dev.stationmaster.gateway.sdk.Name;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;

/// `GET /stations/{station}/tail`: messages as they are stored, as server-sent events without an end.
///
/// `Last-Event-ID`, or `after=…` where a caller cannot set headers, goes on from the last event that he has.
/// `event: gap` names messages that were removed before he read them, `event: end` says why there will be no
/// more.
final class TailRoutes {
    /// Often enough that nothing between us takes the connection for dead.
    private static final Duration SILENCE_MAX = Duration.ofSeconds(15);

    private static final Duration REST = Duration.ofMillis(200);
    /// Each may hold a page of messages, and asks the brokers several times a second.
    private static final int FOLLOWERS_MAX = 100;

    static final Parameter[] PARAMETERS = {
        Parameter.text("after").means("Alternative to the Last-Event-ID header, for clients that cannot set headers"),
        Parameter.header("Last-Event-ID", "ID of the last event received; the stream resumes after it"),
        Parameter.text("encoding").means("Use `base64` for binary payloads")
    };

    /// Data of `event: gap`; both ends are gone.
    record Gap(int partition, long first, long last) {}

    private final Tails tails;
    private final Semaphore followers = new Semaphore(FOLLOWERS_MAX);

    TailRoutes(Tails tails) {
        this.tails = tails;
    }

    Response follow(Session session, Request request) {
        if (followers.availablePermits() == 0) {
            throw tooMany();
        }
        Optional<String> after = request.headers()
                .first("Last-Event-ID")
                .filter(id -> !id.isEmpty())
                .or(() -> request.query("after"));
        boolean isBase64 = request.query("encoding").orElse("").equals("base64");
        Tail tail = tails.open(session.link(), Name.ofStation(request.pathValue("station")), after);
        return Response.stream(200, "text/event-stream", out -> write(tail, isBase64, out))
                .with("Cache-Control", "no-store");
    }

    private static Refusal tooMany() {
        return new Refusal(
                Refusal.Kind.UNAVAILABLE,
                "SM-FOLLOWERS-TOO-MANY",
                "The limit of " + FOLLOWERS_MAX + " concurrent tail requests has been reached; try again later");
    }

    /// Counted from here on, for an answer whose caller left is never written.
    private void write(Tail tail, boolean isBase64, OutputStream out) throws IOException, InterruptedException {
        if (!followers.tryAcquire()) {
            out.write(end(tooMany()));
            return;
        }
        try {
            writeAll(tail, isBase64, out);
        } finally {
            followers.release();
        }
    }

    /// `out` throws when the caller left, or does not read.
    private static void writeAll(Tail tail, boolean isBase64, OutputStream out)
            throws IOException, InterruptedException {
        out.write(bytes("id: " + tail.position() + "\n\n"));
        out.flush();
        long spokeNanos = System.nanoTime();
        while (true) {
            List<Item> items;
            try {
                items = tail.next();
                for (Item item : items) {
                    out.write(event(tail, item, isBase64));
                }
            } catch (Refusal | BrokerException e) {
                if (isForGood(e)) {
                    out.write(end(e));
                    return;
                }
                items = List.of();
            }
            if (!items.isEmpty() || System.nanoTime() - spokeNanos > SILENCE_MAX.toNanos()) {
                out.write(bytes(items.isEmpty() ? ": \n\n" : ""));
                out.flush();
                spokeNanos = System.nanoTime();
            }
            if (items.isEmpty()) {
                Thread.sleep(REST);
            }
        }
    }

    /// A leader that is looked for, or a broker that restarts, is waited for.
    private static boolean isForGood(RuntimeException e) {
        return switch (e) {
            case Refusal refusal -> refusal.kind() != Refusal.Kind.UNAVAILABLE;
            case BrokerException broker -> broker.kind() == Kind.PERMISSION || broker.kind() == Kind.LOGIN_REFUSED;
            default -> true;
        };
    }

    private static byte[] event(Tail tail, Item item, boolean isBase64) throws InterruptedException {
        String id = "id: " + item.position() + "\n";
        return switch (item) {
            case Item.Missed(int partition, long first, long last, String _) -> gap(id, partition, first, last);
            case Item.Stored(StoredMessage message, String _) ->
                tail.whole(message)
                        .map(whole -> bytes(id + "data: " + json(shown(whole, isBase64))))
                        .orElseGet(() -> gap(id, message.partition(), message.sequence(), message.sequence()));
        };
    }

    private static byte[] end(RuntimeException why) {
        return bytes("event: end\ndata: " + json(Map.of("error", String.valueOf(why.getMessage()))));
    }

    private static byte[] gap(String id, int partition, long first, long last) {
        return bytes(id + "event: gap\ndata: " + json(new Gap(partition, first, last)));
    }

    private static Consumed shown(StoredMessage message, boolean isBase64) {
        List<Map.Entry<String, String>> headers =
                message.shownHeaders().stream().map(TailRoutes::entry).toList();
        return Consumed.of(message.payload(), isBase64, headers)
                .at(message.partition(), message.sequence(), message.stored().storedNanos());
    }

    private static Map.Entry<String, String> entry(BrowsePage.Header header) {
        return Map.entry(header.name(), header.value());
    }

    /// One line, and the empty one that ends an event.
    private static String json(Object value) {
        return Json.mapper().writeValueAsString(value) + "\n\n";
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
