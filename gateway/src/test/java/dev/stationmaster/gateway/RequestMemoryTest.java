package dev.stationmaster.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.gateway.http.HttpServer;
import dev.stationmaster.gateway.http.Limits;
import dev.stationmaster.gateway.http.RequestMemory;
import dev.stationmaster.gateway.http.Response;
import dev.stationmaster.gateway.http.Route;
import dev.stationmaster.testing.IntegrationTest;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// The requests of two listeners share a heap of 16 MiB.
@IntegrationTest
class RequestMemoryTest {
    private static final int MIB = 1024 * 1024;

    /// Little text, but many objects.
    private static final String LARGE_JSON = "[" + "{},".repeat(100_000) + "{}]";

    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Semaphore entered = new Semaphore(0);
    private final CompletableFuture<Void> finish = new CompletableFuture<>();
    private final AtomicInteger running = new AtomicInteger();
    private HttpServer server;
    private String first;
    private String second;

    @AfterEach
    void close() {
        finish.complete(null);
        client.shutdownNow();
        server.close();
    }

    @Test
    void aSecondLargeRequestGets503WhileSmallerOnesAreServed() throws Exception {
        open(Duration.ZERO);
        CompletableFuture<HttpResponse<String>> held = hold(first, LARGE_JSON);

        assertBusy(post(second, LARGE_JSON).join());
        assertThat(post(second, "x".repeat(10_000)).join().statusCode()).isEqualTo(200);
        assertThat(post(first, "x".repeat(300_000)).join().statusCode()).isEqualTo(200);

        finish.complete(null);
        assertThat(held.join().statusCode()).isEqualTo(200);
        assertThat(post(second, LARGE_JSON).join().statusCode()).isEqualTo(200);
    }

    @Test
    void largeRequestsWaitAndRunOneAtATime() throws Exception {
        open(Duration.ofMinutes(1));
        var _ = hold(first, LARGE_JSON);
        List<CompletableFuture<HttpResponse<String>>> waiting = IntStream.range(0, 7)
                .mapToObj(i -> post(i % 2 == 0 ? first : second, LARGE_JSON))
                .toList();
        assertThat(post(second, "{}").join().statusCode()).isEqualTo(200);

        finish.complete(null);

        assertThat(waiting).extracting(response -> response.join().body()).containsOnly("1 running");
    }

    @Test
    void largeBodiesOfBothListenersShareOneLimitThatSmallOnesMayExceed() throws Exception {
        open(Duration.ofMinutes(1));
        var _ = hold(first, "x".repeat(4 * MIB));

        assertBusy(post(second, "x".repeat(3 * MIB)).join());
        assertThat(post(first, "x".repeat(10_000)).join().statusCode()).isEqualTo(200);
    }

    private void open(Duration waitMax) throws IOException {
        server = new HttpServer(TrustedProxies.NONE, new RequestMemory(16 * MIB, waitMax));
        Limits limits = new Limits(() -> 4 * MIB, 4096, 4096, 64, 64, 64, 64, 4 * MIB, Limits.Times.DEFAULT);
        HandlerSite site = new HandlerSite(Route.post("/", request -> {
            int count = running.incrementAndGet();
            if (request.query("hold").isPresent()) {
                entered.release();
                finish.join();
            }
            running.decrementAndGet();
            return Response.text(200, count + " running");
        }));
        first = server.open("127.0.0.1", 0, limits, site).url() + "/";
        second = server.open("127.0.0.1", 0, limits, site).url() + "/";
    }

    /// Returns once the request is in its handler, where it stays until [#finish].
    private CompletableFuture<HttpResponse<String>> hold(String url, String body) throws InterruptedException {
        CompletableFuture<HttpResponse<String>> response = post(url + "?hold=true", body);
        assertThat(entered.tryAcquire(1, TimeUnit.MINUTES)).isTrue();
        return response;
    }

    private CompletableFuture<HttpResponse<String>> post(String url, String body) {
        return client.sendAsync(
                HttpRequest.newBuilder(URI.create(url))
                        .header("Authorization", "good")
                        .timeout(Duration.ofMinutes(2))
                        .POST(HttpRequest.BodyPublishers.ofString(body, UTF_8))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    private static void assertBusy(HttpResponse<String> response) {
        assertThat(response.statusCode()).isEqualTo(503);
        assertThat(response.headers().firstValue("Retry-After")).contains("1");
    }
}
