package dev.stationmaster.gateway.notify;

import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.contract.Notice;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.UnaryOperator;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/// Brings notices to addresses. Thread-safe.
///
/// Redirects are not followed, and nothing is sent to where clouds tell machines their secrets: what a name leads to is
/// looked at right before the call, which takes the same from Java's cache.
final class Webhook implements AutoCloseable {
    private static final int ANSWER_LENGTH_MAX = 300;
    /// More than is shown, so that an echoed credential is redacted whole before the text is truncated.
    private static final int READ_BYTES_MAX = 8 * 1024;

    private static final int SLACK_BYTES_MAX = 64 * 1024;

    private static final byte[] CLOUD_V6 = {(byte) 0xfd, 0, 0x0e, (byte) 0xc2, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0x02, 0x54
    };

    /// What came of a notice.
    ///
    /// @param status 0 without an answer
    /// @param text the beginning of the answer, or a sentence on why there is none
    /// @param retryAfterMillis the delay that the receiver asked for, or 0
    record Answer(int status, String text, long tookMillis, long retryAfterMillis) {
        boolean isTaken() {
            return status / 100 == 2;
        }

        /// What can be kept and logged.
        String problem() {
            return status == 0 ? text : "HTTP " + status + (status / 100 == 3 ? " (redirects are not followed)" : "");
        }
    }

    private final Duration patience;
    /// Made for the first notice: with its certificates it takes megabytes, and most clusters never send one.
    private @Nullable HttpClient http;
    /// A look-up of a name blocks a whole thread, so it may not be one that others need.
    private final ExecutorService threads = Executors.newCachedThreadPool(
            Thread.ofPlatform().daemon().name("webhook-", 1).factory());

    /// Gives the name under which users know a station.
    private volatile UnaryOperator<String> stationLabels = UnaryOperator.identity();

    /// @param patience for a whole call
    Webhook(Duration patience) {
        this.patience = patience;
    }

    void labelStations(UnaryOperator<String> labels) {
        stationLabels = labels;
    }

    private synchronized HttpClient http() throws InterruptedException {
        if (threads.isShutdown()) {
            throw new InterruptedException("the gateway is shutting down");
        }
        if (http == null) {
            http = HttpClient.newBuilder()
                    .version(HttpClient.Version.HTTP_1_1)
                    .followRedirects(HttpClient.Redirect.NEVER)
                    .connectTimeout(patience)
                    .build();
        }
        return http;
    }

    Answer send(Target target, Notice notice) throws InterruptedException {
        long start = System.nanoTime();
        Future<Answer> call = threads.submit(() -> call(target, Notices.labeled(notice, stationLabels), start));
        try {
            return call.get(patience.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException _) {
            return failed("request timed out after " + patience.toSeconds() + " s", start);
        } catch (ExecutionException e) {
            Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
            return failed(problem(target.endpoint(), cause), start);
        } finally {
            call.cancel(true);
        }
    }

    private Answer call(Target target, Notice notice, long start) throws IOException, InterruptedException {
        Endpoint endpoint = target.endpoint();
        checkPlace(endpoint.url().getHost());
        HttpRequest.Builder request = HttpRequest.newBuilder(endpoint.requestUrl())
                .timeout(patience)
                .header("Content-Type", "application/json")
                .header("User-Agent", "Stationmaster")
                .POST(HttpRequest.BodyPublishers.ofByteArray(
                        target.slackChannel().isEmpty()
                                ? body(target.form(), notice)
                                : Json.bytes(Map.of("channel", target.slackChannel(), "text", slackText(notice)))));
        endpoint.requestHeaders().forEach(request::setHeader);
        HttpResponse<InputStream> response = http().send(request.build(), HttpResponse.BodyHandlers.ofInputStream());
        try (InputStream body = response.body()) {
            if (!target.slackChannel().isEmpty() && response.statusCode() == 200) {
                return slackAnswer(endpoint, body.readNBytes(SLACK_BYTES_MAX), start);
            }
            String text = endpoint.redact(new String(body.readNBytes(READ_BYTES_MAX), StandardCharsets.UTF_8));
            return new Answer(
                    response.statusCode(),
                    ChatText.truncate(ChatText.singleLine(text).strip(), ANSWER_LENGTH_MAX),
                    millisSince(start),
                    RetryAfter.millis(response.headers(), Instant.now()));
        }
    }

    /// The Slack Web API reports errors in the body of a response with status 200.
    private static Answer slackAnswer(Endpoint endpoint, byte[] body, long start) {
        try {
            JsonNode result = Json.mapper().readTree(body);
            if (result.path("ok").asBoolean(false)) {
                return new Answer(200, "ok", millisSince(start), 0);
            }
            String error =
                    ChatText.singleLine(endpoint.redact(result.path("error").asString("")));
            return failed("Slack returned the error '" + ChatText.truncate(error, ANSWER_LENGTH_MAX) + "'", start);
        } catch (JacksonException _) {
            return failed("the response is not valid JSON", start);
        }
    }

    /// @throws ForbiddenPlaceException for an address where a cloud tells secrets, whatever name it has
    static void checkPlace(String host) throws UnknownHostException {
        for (InetAddress address : InetAddress.getAllByName(host)) {
            boolean isCloud = address instanceof Inet4Address
                    ? address.isLinkLocalAddress()
                    : Arrays.equals(address.getAddress(), CLOUD_V6);
            if (isCloud) {
                throw new ForbiddenPlaceException("the host resolves to " + address.getHostAddress()
                        + "; link-local and cloud metadata addresses are blocked");
            }
        }
    }

    static final class ForbiddenPlaceException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        ForbiddenPlaceException(String message) {
            super(message);
        }
    }

    static byte[] body(Target.Form form, Notice notice) {
        return switch (form) {
            // Chats accept this form too, and display its `text`.
            case JSON -> Json.bytes(notice.withText(ChatText.inert(notice.text())));
            case SLACK -> Json.bytes(Map.of("text", slackText(notice)));
        };
    }

    private static String slackText(Notice notice) {
        return ChatText.forSlack(Notices.markdown(notice)) + (notice.link() == null ? "" : "\n" + notice.link());
    }

    private static String problem(Endpoint endpoint, Throwable cause) {
        String detail = endpoint.redact(String.valueOf(cause.getMessage()));
        return switch (cause) {
            case ForbiddenPlaceException forbidden -> String.valueOf(forbidden.getMessage());
            case UnknownHostException _ -> "unknown host " + endpoint.url().getHost();
            case ConnectException _ -> "failed to connect to " + endpoint.hostAndPort();
            case HttpTimeoutException _ -> "request timed out";
            case SSLException _ -> "TLS handshake failed: " + detail;
            default -> "connection failed: " + detail;
        };
    }

    private static Answer failed(String why, long start) {
        return new Answer(0, why, millisSince(start), 0);
    }

    private static long millisSince(long start) {
        return (System.nanoTime() - start) / 1_000_000;
    }

    @Override
    public synchronized void close() {
        threads.shutdownNow();
        if (http != null) {
            http.shutdownNow();
        }
    }
}
