package dev.stationmaster.desktop.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.contract.EventKind;
import dev.stationmaster.gateway.contract.EventView;
import dev.stationmaster.gateway.events.EventReader;
import dev.stationmaster.gateway.events.Events;
import dev.stationmaster.gateway.events.NewEvent;
import dev.stationmaster.testing.IntegrationTest;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Against the gateway's own stream, whose connection can be cut.
@IntegrationTest
class EventFeedTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @TempDir
    private Path directory;

    private final ExecutorService workers = Executors.newVirtualThreadPerTaskExecutor();
    /// `Last-Event-ID` of each connection, `""` without one.
    private final List<String> positions = new CopyOnWriteArrayList<>();
    private final AtomicInteger readings = new AtomicInteger();
    /// What the gateway has to say next goes down with the connection.
    private final AtomicBoolean cut = new AtomicBoolean();

    private volatile List<EventView> told = List.of();
    private Events events;
    private HttpServer server;
    private ApiClient api;
    private Thread follower;

    @BeforeEach
    void serve() throws IOException {
        events = Events.open(directory, 1);
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(workers);
        server.createContext("/api/usermgmt/login", exchange -> answer(exchange, Map.of("jwt", "token")));
        server.createContext("/api/console/cluster", exchange -> {
            readings.incrementAndGet();
            answer(exchange, cluster());
        });
        server.createContext("/api/console/events", this::stream);
        server.start();
        api = new ApiClient(new Credentials(
                URI.create("http://127.0.0.1:" + server.getAddress().getPort()), "root", "memphis"));
    }

    @AfterEach
    void stop() {
        follower.interrupt();
        api.close();
        server.stop(0);
        workers.shutdownNow();
        events.close();
    }

    @Test
    void tellsWhatHappenedAndThenWhatHappens() {
        happen("one");
        follow(EventFeed.SILENCE_MAX);
        awaitTold("one");
        happen("two");
        awaitTold("two", "one");
        assertThat(readings).hasValue(1);
    }

    @Test
    void goesOnWhereItStoodWhenTheConnectionWasCut() {
        follow(EventFeed.SILENCE_MAX);
        happen("one");
        awaitTold("one");
        cut.set(true);
        happen("two");
        awaitTold("two", "one");
        assertThat(positions).hasSize(2);
        assertThat(positions.getLast()).isNotEmpty();
        assertThat(readings).hasValue(1);
    }

    @Test
    void readsTheNewestAnewWhenEventsBetweenAreGone() {
        follow(EventFeed.SILENCE_MAX);
        happen("one");
        awaitTold("one");
        happen(IntStream.range(0, 6000).mapToObj(Integer::toString).toArray(String[]::new));
        await().atMost(PATIENCE).until(() -> told.size() == 200);
        assertThat(readings).hasValue(2);
        happen("last");
        await().atMost(PATIENCE).until(() -> told.getFirst().text(), "last"::equals);
        assertThat(told).hasSize(200).extracting(EventView::text).startsWith("last", "5999", "5998");
    }

    @Test
    void leavesAGatewayThatFellSilent() {
        follow(Duration.ofSeconds(1));
        await().atMost(PATIENCE).until(() -> positions.size() > 1);
    }

    @Test
    void endsWhenItsThreadIsInterrupted() throws InterruptedException {
        follow(EventFeed.SILENCE_MAX);
        happen("one");
        awaitTold("one");
        follower.interrupt();
        assertThat(follower.join(PATIENCE)).isTrue();
    }

    private void follow(Duration silenceMax) {
        EventFeed feed = new EventFeed(api, newest -> told = newest, silenceMax);
        follower = Thread.startVirtualThread(() -> {
            try {
                feed.follow();
            } catch (InterruptedException ended) {
                Thread.currentThread().interrupt();
            }
        });
    }

    private void happen(String... texts) {
        events.tell(List.of(texts).stream()
                .map(text -> new NewEvent(1, EventKind.JOB, text, EventView.About.CLUSTER))
                .toList());
    }

    private void awaitTold(String... texts) {
        await().atMost(PATIENCE).until(() -> told.stream().map(EventView::text).toList(), List.of(texts)::equals);
    }

    private Map<String, Object> cluster() {
        List<?> none = List.of();
        return Map.of(
                "nodes", none,
                "services", none,
                "groups", none,
                "partitions", none,
                "missing", none,
                "events", events.newest(200, event -> true).reversed());
    }

    private void stream(HttpExchange exchange) throws IOException {
        Optional<String> position =
                Optional.ofNullable(exchange.getRequestHeaders().getFirst("Last-Event-ID"));
        positions.add(position.orElse(""));
        EventReader reader = events.reader(position.map(Long::valueOf));
        exchange.sendResponseHeaders(200, 0);
        OutputStream out = exchange.getResponseBody();
        try (exchange) {
            byte[] next = reader.greeting();
            while (!cut.compareAndSet(true, false)) {
                out.write(next);
                out.flush();
                next = reader.next();
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    private static void answer(HttpExchange exchange, Object body) throws IOException {
        byte[] bytes = Json.bytes(body);
        exchange.sendResponseHeaders(200, bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
    }
}
