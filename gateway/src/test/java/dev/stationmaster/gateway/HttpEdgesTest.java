package dev.stationmaster.gateway;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.gateway.http.Handler;
import dev.stationmaster.gateway.http.HttpServer;
import dev.stationmaster.gateway.http.Limits;
import dev.stationmaster.gateway.http.Response;
import dev.stationmaster.gateway.http.Route;
import dev.stationmaster.testing.IntegrationTest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What the listener does with bytes that are no good requests, and with too many of those that are.
@IntegrationTest
class HttpEdgesTest {
    private final HttpServer server = new HttpServer();

    @AfterEach
    void close() {
        server.close();
    }

    private int open(Limits limits, Handler handler) throws IOException {
        return server.open("127.0.0.1", 0, limits, new HandlerSite(Route.post("/", handler)))
                .port();
    }

    private static Limits limits(int requests, Duration read, Duration answer) {
        Duration roomy = Duration.ofMinutes(2);
        Limits.Times times = new Limits.Times(read, read, roomy, roomy, answer, Duration.ofSeconds(2));
        return new Limits(() -> 1000, 4096, 4096, 8, 8, 8, requests, 100_000, times);
    }

    private static Limits roomy() {
        return limits(8, Duration.ofMinutes(2), Duration.ofMinutes(2));
    }

    /// Sends bytes and reads until the server closes.
    private static String talk(int port, String bytes) throws IOException {
        try (Socket socket = new Socket("127.0.0.1", port)) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream().write(bytes.getBytes(StandardCharsets.ISO_8859_1));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "GARBAGE\\r\\n\\r\\n|400",
                "GET /a%ZZ?x=%ZZ HTTP/1.1\\r\\nHost: x\\r\\nConnection: close\\r\\n\\r\\n|400",
                "POST / HTTP/1.1\\r\\nHost: x\\r\\nContent-Length: 1001\\r\\n\\r\\n|413",
                "POST / HTTP/1.1\\r\\nHost: x\\r\\nContent-Length: many\\r\\n\\r\\n|400",
                "POST / HTTP/1.1\\r\\nHost: x\\r\\nTransfer-Encoding: chunked\\r\\n\\r\\nzz\\r\\n|400",
                "GET / HTTP/1.0\\r\\n\\r\\n|200",
            })
    void answersBytesThatAreNoRequest(String bytes, int status) throws IOException {
        int port = open(roomy(), _ -> Response.text(200, "fine"));
        assertThat(talk(port, bytes.replace("\\r\\n", "\r\n"))).startsWith("HTTP/1.1 " + status);
    }

    @Test
    void refusesHeadersAboveTheLimit() throws IOException {
        int port = open(roomy(), _ -> Response.text(200, "fine"));
        assertThat(talk(port, "GET / HTTP/1.1\r\nX: " + "y".repeat(5000) + "\r\n\r\n"))
                .startsWith("HTTP/1.1 431");
    }

    @Test
    void answersRequestsSentAheadInTheirOrder() throws IOException {
        int port = open(roomy(), request -> Response.text(200, "<" + request.path() + ">"));
        StringBuilder ahead = new StringBuilder();
        for (int i = 0; i < 20; i++) {
            ahead.append("GET /").append(i).append(" HTTP/1.1\r\nHost: x\r\n\r\n");
        }
        ahead.append("GET /end HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n");
        String answers = talk(port, ahead.toString());
        assertThat(answers.split("<")).hasSize(22);
        assertThat(answers.indexOf("</3>")).isLessThan(answers.indexOf("</4>")).isPositive();
        assertThat(answers).endsWith("</end>");
    }

    @Test
    void refusesMoreRequestsThanItMayWorkOn() throws Exception {
        CountDownLatch entered = new CountDownLatch(1);
        CountDownLatch leave = new CountDownLatch(1);
        int port = open(limits(1, Duration.ofMinutes(2), Duration.ofMinutes(2)), _ -> {
            entered.countDown();
            leave.await(60, TimeUnit.SECONDS);
            return Response.text(200, "late");
        });
        try (Socket first = new Socket("127.0.0.1", port)) {
            first.getOutputStream().write("GET / HTTP/1.1\r\nHost: x\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            assertThat(entered.await(60, TimeUnit.SECONDS)).isTrue();
            assertThat(talk(port, "GET / HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n"))
                    .startsWith("HTTP/1.1 503");
            leave.countDown();
        }
    }

    /// Linux answers on all of 127.0.0.0/8: a second address without a second machine.
    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "calls from further addresses of the loopback")
    void loginsThatTakeLongKeepNobodyOfAnotherAddressOut() throws Exception {
        CountDownLatch entered = new CountDownLatch(50);
        CountDownLatch leave = new CountDownLatch(1);
        int port = openLogin(Limits.ofBody(1000), entered, leave);
        List<Socket> strangers = new ArrayList<>();
        try {
            for (int i = 0; i < 50; i++) {
                strangers.add(slowLogin(port));
            }
            assertThat(entered.await(60, TimeUnit.SECONDS)).isTrue();
            assertThat(talk(port, "POST /owner HTTP/1.1\r\nConnection: close\r\n\r\n"))
                    .startsWith("HTTP/1.1 200");
        } finally {
            leave.countDown();
            for (Socket stranger : strangers) {
                stranger.close();
            }
        }
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "calls from further addresses of the loopback")
    void whoLeavesHisLoginsBehindUsesUpThePlacesOfHisAddressAlone() throws Exception {
        CountDownLatch entered = new CountDownLatch(2);
        CountDownLatch leave = new CountDownLatch(1);
        Limits two = new Limits(() -> 1000, 4096, 4096, 2, 2, 8, 8, 100_000, Limits.Times.DEFAULT);
        int port = openLogin(two, entered, leave);
        try (Socket first = slowLogin(port);
                Socket second = slowLogin(port)) {
            assertThat(entered.await(60, TimeUnit.SECONDS)).isTrue();
            for (Socket stranger : List.of(first, second)) {
                stranger.shutdownOutput();
                // The server has seen it when it closes its side.
                assertThat(stranger.getInputStream().read()).isNegative();
            }
        }
        try (Socket stranger = slowLogin(port)) {
            assertThat(new String(stranger.getInputStream().readNBytes(12), StandardCharsets.US_ASCII))
                    .isEqualTo("HTTP/1.1 503");
        }
        assertThat(talk(port, "POST /owner HTTP/1.1\r\nConnection: close\r\n\r\n"))
                .startsWith("HTTP/1.1 200");
        leave.countDown();
    }

    /// Logins at `/slow` take until `leave`.
    private int openLogin(Limits limits, CountDownLatch entered, CountDownLatch leave) throws IOException {
        Handler handler = request -> {
            if (request.path().equals("/slow")) {
                entered.countDown();
                leave.await(120, TimeUnit.SECONDS);
            }
            return Response.text(200, "in");
        };
        return server.open(
                        "127.0.0.1",
                        0,
                        limits,
                        new HandlerSite(Route.post("/", handler).login()))
                .port();
    }

    private static Socket slowLogin(int port) throws IOException {
        Socket socket = new Socket("127.0.0.1", port, InetAddress.getByName("127.0.0.2"), 0);
        socket.setSoTimeout(60_000);
        socket.getOutputStream().write("POST /slow HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
        return socket;
    }

    @Test
    void closesAConnectionThatSaysNothing() throws IOException {
        int port = open(limits(8, Duration.ofMillis(200), Duration.ofMinutes(2)), _ -> Response.text(200, "fine"));
        assertThat(talk(port, "GET / HT")).isEmpty();
        assertThat(talk(port, "POST / HTTP/1.1\r\nHost: x\r\nContent-Length: 10\r\n\r\nab"))
                .isEmpty();
    }

    @Test
    void aHalfSentSecondRequestGetsTheHeadTimeoutRatherThanTheIdleTimeout() throws IOException {
        int port = open(limits(8, Duration.ofSeconds(2), Duration.ofMinutes(2)), _ -> Response.text(200, "fine"));
        try (Socket socket = new Socket("127.0.0.1", port)) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream().write("GET / HTTP/1.1\r\nHost: x\r\n\r\n".getBytes(US_ASCII));
            assertThat(socket.getInputStream().read()).isEqualTo('H');
            socket.getOutputStream().write("GET / HT".getBytes(US_ASCII));
            assertThat(socket.getInputStream().readAllBytes())
                    .asString(US_ASCII)
                    .endsWith("fine");
        }
    }

    @Test
    void answers504WhenAnAnswerTakesTooLong() throws IOException {
        CountDownLatch never = new CountDownLatch(1);
        int port = open(limits(8, Duration.ofMinutes(2), Duration.ofMillis(200)), _ -> {
            never.await(60, TimeUnit.SECONDS);
            return Response.text(200, "late");
        });
        assertThat(talk(port, "GET / HTTP/1.1\r\nHost: x\r\n\r\n")).startsWith("HTTP/1.1 504");
        never.countDown();
    }

    @Test
    void hidesWhatWentWrongInside() throws IOException {
        int port = open(roomy(), _ -> {
            throw new IllegalStateException("secret detail");
        });
        String answer = talk(port, "GET / HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n");
        assertThat(answer).startsWith("HTTP/1.1 500").doesNotContain("secret");
    }

    @Test
    void anAuthenticatedClientThatSendsAWholeOversizedBodyFirstGetsThe413() throws IOException {
        Duration roomy = Duration.ofMinutes(2);
        Limits.Times times = new Limits.Times(roomy, roomy, roomy, roomy, roomy, roomy);
        int port = open(new Limits(() -> 1000, 4096, 4096, 8, 8, 8, 8, 100_000, times), _ -> Response.empty(204));
        String head = "POST / HTTP/1.1\r\nHost: x\r\nAuthorization: good\r\nContent-Length: 12000000\r\n\r\n";
        assertThat(talk(port, head + "x".repeat(12_000_000)))
                .startsWith("HTTP/1.1 413")
                .endsWith("body of 12,000,000 bytes exceeds the limit of 1,000 bytes");
    }
}
