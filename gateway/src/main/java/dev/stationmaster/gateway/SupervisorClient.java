package dev.stationmaster.gateway;

import dev.stationmaster.gateway.contract.ScaleChange;
import dev.stationmaster.gateway.contract.ScalePlan;
import dev.stationmaster.gateway.contract.SupervisorStatus;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/// The supervisor behind its [ControlChannel]: one JSON request and one JSON reply a line. Gateway, console and
/// command line talk to it by this. Thread-safe.
public final class SupervisorClient {
    private static final int REPLY_BYTES_MAX = 1 << 20;
    /// A picture of the cluster does not wait for one of its witnesses.
    private static final Duration RECENT_PATIENCE = Duration.ofMillis(1500);

    /// Longer than the supervisor gives all steps of five nodes together.
    private static final Duration RESTART_PATIENCE = Duration.ofMinutes(40);

    private static final long RECENT_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Optional<Path> socket;
    private volatile Optional<SupervisorStatus> recent = Optional.empty();
    private volatile long recentNanos = System.nanoTime() - RECENT_NANOS;

    /// @param socket empty where no supervisor runs
    public SupervisorClient(Optional<Path> socket) {
        this.socket = socket;
    }

    /// Whether a supervisor lives: the socket of a dead one stays, and takes no connection.
    public boolean isThere() {
        if (socket.isEmpty()) {
            return false;
        }
        try (SocketChannel _ = ControlChannel.connect(socket.get())) {
            return true;
        } catch (IOException away) {
            return false;
        }
    }

    /// Carries out `node-kill`, `node-stop`, `node-start` or `node-replace`; returns when it is done.
    ///
    /// @throws Refusal with the supervisor's own code and words; `NOT_YET` where none runs
    public void node(String operation, int node) {
        Map<String, Object> request = new LinkedHashMap<>();
        request.put("op", operation);
        request.put("node", node);
        ask(request, Patience.CHANGE);
    }

    /// What `node-replace` would do to the node and what would be lost, for the operator.
    ///
    /// @throws Refusal if the replacement would be refused
    public String describeReplacement(int node) {
        return ask(Map.of("op", "node-replace-plan", "node", node), Patience.CHANGE)
                .path("message")
                .asString("");
    }

    /// Sends one request of a failure drill and returns the reply.
    public <T> T drill(Map<String, ?> fields, Class<T> replyType) {
        Map<String, Object> request = new LinkedHashMap<>(fields);
        request.put("op", "drill");
        return Json.mapper().treeToValue(ask(request, Patience.READ), replyType);
    }

    /// Makes this root's password, in the metadata and for the programs of who owns the data directory. Does nothing
    /// where no supervisor runs.
    public void maybeSetRootPassword(String password) {
        if (socket.isPresent()) {
            ask(Map.of("op", "root-password", "password", password), Patience.CHANGE);
        }
    }

    /// Restarts node by node, then the gateway, as the release that is installed; returns when it is done.
    public SupervisorStatus restart() {
        return Json.mapper().treeToValue(ask(Map.of("op", "restart"), RESTART_PATIENCE), SupervisorStatus.class);
    }

    /// Starts changing the number of nodes, unless it is a dry run; [SupervisorStatus#scaling] has the progress.
    public ScalePlan scale(ScaleChange change) {
        JsonNode reply = ask(Map.of("op", "scale", "change", change), Patience.CHANGE);
        return Json.mapper().treeToValue(reply.path("plan"), ScalePlan.class);
    }

    /// Has the whole cluster stopped; the supervisor ends after it, some time after the answer.
    public void stop() {
        ask(Map.of("op", "stop"), Patience.CHANGE);
    }

    /// What the supervisor says of its processes.
    ///
    /// @throws Refusal also while it prepares a start
    public SupervisorStatus status() {
        return status(Patience.READ);
    }

    /// The same, at most a second old; empty when there is none to ask, or it does not answer at once.
    public Optional<SupervisorStatus> recentStatus() {
        if (socket.isPresent() && System.nanoTime() - recentNanos > RECENT_NANOS) {
            recentNanos = System.nanoTime();
            try {
                recent = Optional.of(status(RECENT_PATIENCE));
            } catch (Refusal | JacksonException _) {
                recent = Optional.empty();
            }
        }
        return recent;
    }

    private SupervisorStatus status(Duration patience) {
        return Json.mapper().treeToValue(ask(Map.of("op", "status"), patience), SupervisorStatus.class);
    }

    private JsonNode ask(Map<String, ?> request, Duration patience) {
        if (socket.isEmpty()) {
            throw new Refusal(
                    Refusal.Kind.NOT_YET,
                    "SM-SUPERVISOR-NONE",
                    "This gateway runs without a supervisor, so it cannot start or stop nodes");
        }
        JsonNode reply = answer(socket.get(), request, patience);
        if (!reply.path("ok").asBoolean(false)) {
            throw new Refusal(
                    Refusal.Kind.REFUSED,
                    reply.path("code").asString("SM-SUPERVISOR-REFUSED"),
                    reply.path("message").asString("The supervisor rejected " + request + " without giving a reason"));
        }
        return reply;
    }

    private static JsonNode answer(Path socket, Map<String, ?> request, Duration patience) {
        CompletableFuture<JsonNode> reply = new CompletableFuture<>();
        // I/O on a virtual thread starts the JDK's poller threads, for which a command's JVM waits 300 ms at its exit.
        Thread asking = Thread.ofPlatform().daemon().name("supervisor-call").start(() -> {
            try {
                reply.complete(Json.mapper().readTree(exchange(socket, Json.bytes(request))));
            } catch (IOException | JacksonException e) {
                reply.completeExceptionally(e);
            }
        });
        try {
            return reply.get(patience.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            throw unreachable("is unreachable: " + cause.getMessage());
        } catch (TimeoutException _) {
            asking.interrupt();
            throw unreachable("did not respond within " + patience.toSeconds() + " s");
        } catch (InterruptedException _) {
            asking.interrupt();
            Thread.currentThread().interrupt();
            throw unreachable("request was interrupted");
        }
    }

    private static byte[] exchange(Path socket, byte[] line) throws IOException {
        try (SocketChannel channel = ControlChannel.connect(socket)) {
            ByteBuffer out = ByteBuffer.allocate(line.length + 1)
                    .put(line)
                    .put((byte) '\n')
                    .flip();
            while (out.hasRemaining()) {
                channel.write(out);
            }
            return readLine(channel);
        }
    }

    private static byte[] readLine(SocketChannel channel) throws IOException {
        StringBuilder line = new StringBuilder();
        ByteBuffer in = ByteBuffer.allocate(8192);
        while (line.length() < REPLY_BYTES_MAX && channel.read(in) >= 0) {
            in.flip();
            while (in.hasRemaining()) {
                byte next = in.get();
                if (next == '\n') {
                    return line.toString().getBytes(StandardCharsets.ISO_8859_1);
                }
                line.append((char) (next & 0xff));
            }
            in.clear();
        }
        throw new IOException("incomplete response after " + line.length() + " bytes");
    }

    private static Refusal unreachable(String why) {
        return new Refusal(Refusal.Kind.UNAVAILABLE, "SM-SUPERVISOR-UNREACHABLE", "The supervisor " + why);
    }
}
