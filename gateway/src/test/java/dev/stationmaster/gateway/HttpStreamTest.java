package dev.stationmaster.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.gateway.http.Handler;
import dev.stationmaster.gateway.http.HttpServer;
import dev.stationmaster.gateway.http.Limits;
import dev.stationmaster.gateway.http.Response;
import dev.stationmaster.gateway.http.Route;
import dev.stationmaster.testing.IntegrationTest;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Answers and bodies that are made and read while they are on their way.
@IntegrationTest
class HttpStreamTest {
    private static final int MIB = 1024 * 1024;
    private static final String GET = "GET / HTTP/1.1\r\nHost: x\r\n\r\n";
    /// More than the sockets of both sides and our own marks can hold.
    private static final int MORE_THAN_FITS = 64 * MIB;

    private final HttpServer server = new HttpServer();

    @AfterEach
    void close() {
        server.close();
    }

    private int open(Duration reader, Duration answer, Route route) throws IOException {
        Duration roomy = Duration.ofSeconds(60);
        Limits.Times times = new Limits.Times(roomy, roomy, roomy, reader, answer, roomy);
        Limits limits = new Limits(() -> MORE_THAN_FITS, 4096, 4096, 8, 8, 8, 8, 4 * MIB, times);
        return server.open("127.0.0.1", 0, limits, new HandlerSite(route)).port();
    }

    private int open(Handler handler) throws IOException {
        return open(Duration.ofSeconds(60), Duration.ofSeconds(60), Route.get("/", handler));
    }

    private static Socket ask(int port, String request) throws IOException {
        Socket socket = new Socket();
        socket.setReceiveBufferSize(64 * 1024);
        socket.connect(new InetSocketAddress("127.0.0.1", port));
        socket.setSoTimeout(60_000);
        socket.getOutputStream().write(request.getBytes(StandardCharsets.ISO_8859_1));
        return socket;
    }

    private static String readUntil(InputStream in, String end) throws IOException {
        StringBuilder text = new StringBuilder();
        while (!text.toString().endsWith(end)) {
            int next = in.read();
            assertThat(next).as("end of stream after " + text).isNotNegative();
            text.append((char) next);
        }
        return text.toString();
    }

    @Test
    void anAnswerArrivesWhileItIsMade() throws Exception {
        CountDownLatch seen = new CountDownLatch(1);
        int port = open(_ -> Response.stream(200, "text/event-stream", out -> {
            out.write("first\n".getBytes(StandardCharsets.UTF_8));
            out.flush();
            assertThat(seen.await(60, TimeUnit.SECONDS)).isTrue();
            out.write("second\n".getBytes(StandardCharsets.UTF_8));
        }));
        try (Socket socket = ask(port, GET + GET)) {
            InputStream in = socket.getInputStream();
            assertThat(readUntil(in, "first\n"))
                    .startsWith("HTTP/1.1 200")
                    .containsIgnoringCase("transfer-encoding: chunked");
            seen.countDown();
            assertThat(readUntil(in, "0\r\n\r\n")).contains("second\n");
            // The connection goes on with the request that was sent ahead.
            assertThat(readUntil(in, "second\n")).startsWith("HTTP/1.1 200");
        }
    }

    @Test
    void aLongAnswerArrivesWhole() throws Exception {
        byte[] body = new byte[5 * MIB + 7];
        for (int i = 0; i < body.length; i++) {
            body[i] = (byte) (i * 31);
        }
        int port = open(_ -> Response.bytes(200, "application/octet-stream", body));
        try (Socket socket = ask(port, GET)) {
            InputStream in = socket.getInputStream();
            assertThat(readUntil(in, "\r\n\r\n")).containsIgnoringCase("content-length: " + body.length);
            assertThat(in.readNBytes(body.length)).isEqualTo(body);
        }
    }

    @Test
    void aSlowReaderHoldsTheWriterAndNoMemory() throws Exception {
        AtomicLong written = new AtomicLong();
        int port = open(_ -> Response.stream(200, "text/plain", out -> {
            for (int i = 0; i < MORE_THAN_FITS / 1024; i++) {
                out.write(new byte[1024]);
                written.addAndGet(1024);
            }
        }));
        try (Socket socket = ask(port, "GET / HTTP/1.0\r\n\r\n")) {
            Awaitility.await().atMost(Duration.ofSeconds(60)).until(() -> standsStill(written));
            assertThat(written.get()).isPositive().isLessThan(MORE_THAN_FITS / 2);
            readUntil(socket.getInputStream(), "\r\n\r\n");
            assertThat(socket.getInputStream().readAllBytes()).hasSize(MORE_THAN_FITS);
        }
    }

    /// What waits in the system's buffers is old when it is read, and hides whether anybody reads.
    @Test
    void fewEventsAreOnTheirWayToASlowReader() throws Exception {
        AtomicLong written = new AtomicLong();
        int port = open(_ -> Response.stream(200, "text/event-stream", out -> {
            while (true) {
                out.write(new byte[1024]);
                written.addAndGet(1024);
            }
        }));
        try (Socket _ = ask(port, GET)) {
            Awaitility.await().atMost(Duration.ofSeconds(60)).until(() -> standsStill(written));
            assertThat(written.get()).isPositive().isLessThan(1024 * 1024);
        }
    }

    private static boolean standsStill(AtomicLong counter) throws InterruptedException {
        long before = counter.get();
        TimeUnit.MILLISECONDS.sleep(500);
        return before > 0 && counter.get() == before;
    }

    @Test
    void whoReadsNothingForTooLongIsCut() throws Exception {
        CompletableFuture<String> end = new CompletableFuture<>();
        Route endless = Route.get(
                "/",
                _ -> Response.stream(200, "text/plain", out -> {
                    try {
                        while (true) {
                            out.write(new byte[1024]);
                        }
                    } catch (IOException e) {
                        end.complete(e.getMessage());
                        throw e;
                    }
                }));
        int port = open(Duration.ofMillis(300), Duration.ofSeconds(60), endless);
        try (Socket _ = ask(port, GET)) {
            assertThat(end.get(60, TimeUnit.SECONDS)).contains("has not read");
        }
    }

    @Test
    void aHandlerHearsThatItsCallerLeft() throws Exception {
        CountDownLatch begun = new CountDownLatch(1);
        CompletableFuture<Boolean> gone = new CompletableFuture<>();
        int port = open(request -> Response.stream(200, "text/event-stream", out -> {
            out.flush();
            CountDownLatch left = new CountDownLatch(1);
            request.onCallerGone(left::countDown);
            begun.countDown();
            left.await(60, TimeUnit.SECONDS);
            gone.complete(request.isCallerGone());
        }));
        try (Socket socket = ask(port, GET)) {
            readUntil(socket.getInputStream(), "\r\n\r\n");
            assertThat(begun.await(60, TimeUnit.SECONDS)).isTrue();
            assertThat(gone).isNotDone();
        }
        assertThat(gone.get(60, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void anAnswerThatHasBegunMayTakeLong() throws Exception {
        int port = open(
                Duration.ofSeconds(60),
                Duration.ofSeconds(2),
                Route.get(
                        "/",
                        _ -> Response.stream(200, "text/plain", out -> {
                            out.flush();
                            TimeUnit.SECONDS.sleep(3);
                            out.write("end".getBytes(StandardCharsets.UTF_8));
                        })));
        try (Socket socket = ask(port, GET)) {
            assertThat(readUntil(socket.getInputStream(), "0\r\n\r\n")).contains("end");
        }
    }

    @Test
    void anAnswerThatBreaksOffIsNotTakenForWhole() throws Exception {
        int port = open(_ -> Response.stream(200, "text/plain", out -> {
            out.write("half".getBytes(StandardCharsets.UTF_8));
            out.flush();
            throw new IllegalStateException("secret detail");
        }));
        try (Socket socket = ask(port, GET)) {
            String all = new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
            assertThat(all).contains("half").doesNotContain("secret").doesNotEndWith("0\r\n\r\n");
        }
    }

    @Test
    void aBodyIsReadWhileItComesAndNotFaster() throws Exception {
        CountDownLatch mayRead = new CountDownLatch(1);
        Handler count = request -> {
            assertThat(mayRead.await(60, TimeUnit.SECONDS)).isTrue();
            long bytes = 0;
            byte[] piece = new byte[8192];
            for (int n = request.stream().read(piece);
                    n >= 0;
                    n = request.stream().read(piece)) {
                bytes += n;
            }
            return Response.text(200, "<" + bytes + ">");
        };
        Duration roomy = Duration.ofSeconds(60);
        int port = open(roomy, roomy, Route.post("/", count).streamingBodyUpTo(MORE_THAN_FITS));
        AtomicLong sent = new AtomicLong();
        try (Socket socket =
                ask(port, "POST / HTTP/1.1\r\nHost: x\r\nContent-Length: " + MORE_THAN_FITS + "\r\n\r\n")) {
            Thread sender = Thread.ofVirtual().start(() -> send(socket, sent));
            Awaitility.await().atMost(roomy).until(() -> standsStill(sent));
            assertThat(sent.get()).isLessThan(MORE_THAN_FITS / 2);
            mayRead.countDown();
            assertThat(readUntil(socket.getInputStream(), ">")).endsWith("<" + MORE_THAN_FITS + ">");
            sender.join();
        }
    }

    private static void send(Socket socket, AtomicLong sent) {
        try {
            while (sent.get() < MORE_THAN_FITS) {
                socket.getOutputStream().write(new byte[8192]);
                sent.addAndGet(8192);
            }
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }
}
