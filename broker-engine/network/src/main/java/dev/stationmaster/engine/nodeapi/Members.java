package dev.stationmaster.engine.nodeapi;

import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.router.Router;
import dev.stationmaster.engine.router.Subscription;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Asks every node for its part of an answer, so that any node can put the whole together: by core requests on
/// `$SM.NODE.<number>` and what is asked behind it. Thread-safe; nothing blocks.
final class Members {
    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final long ANSWER_MILLIS_MAX = 1_000;

    private final NodeConfig config;
    private final Router router;
    private final IntPredicate linked;
    private final AtomicLong nextInbox = new AtomicLong();
    private final Map<String, CompletableFuture<byte[]>> waiting = new ConcurrentHashMap<>();
    private final Map<String, Function<byte[], JsonNode>> parts = new ConcurrentHashMap<>();

    /// @param linked whether this node can send to another one
    Members(NodeConfig config, Router router, IntPredicate linked) {
        this.config = config;
        this.router = router;
        this.linked = linked;
    }

    /// Takes the answers; before the first question.
    void start() {
        router.subscribe(inbox("*"), "", this::takeAnswer);
    }

    /// Answers for this node.
    ///
    /// @param what is asked for, `""` or a token with a dot before it
    void serve(String what, Function<byte[], JsonNode> own) {
        parts.put(what, own);
        router.subscribe(
                subject(config.node(), what),
                "",
                (subscription, request) -> router.deliver(
                        request.reply(),
                        Message.of(request.reply(), JSON.writeValueAsBytes(own.apply(request.payload())))));
    }

    /// What each of the nodes says, in their order; null for one that is away or says nothing within a
    /// second.
    CompletableFuture<List<@Nullable JsonNode>> ask(List<NodeConfig.Member> nodes, String what, byte[] request) {
        List<CompletableFuture<@Nullable JsonNode>> answers =
                nodes.stream().map(member -> ask(member.node(), what, request)).toList();
        return CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new))
                .thenApply(
                        nothing -> answers.stream().map(CompletableFuture::join).toList());
    }

    private CompletableFuture<@Nullable JsonNode> ask(int node, String what, byte[] request) {
        if (node == config.node()) {
            return CompletableFuture.completedFuture(
                    Objects.requireNonNull(parts.get(what)).apply(request));
        }
        if (!linked.test(node)) {
            return CompletableFuture.completedFuture(null);
        }
        String reply = inbox(Long.toString(nextInbox.incrementAndGet()));
        CompletableFuture<byte[]> answer = new CompletableFuture<>();
        waiting.put(reply, answer);
        String subject = subject(node, what);
        router.deliver(subject, new Message(subject, reply, new byte[0], request));
        return answer.<@Nullable JsonNode>thenApply(JSON::readTree)
                .completeOnTimeout(null, ANSWER_MILLIS_MAX, TimeUnit.MILLISECONDS)
                .whenComplete((json, failure) -> waiting.remove(reply));
    }

    private void takeAnswer(Subscription subscription, Message message) {
        CompletableFuture<byte[]> waiter = waiting.remove(message.subject());
        if (waiter != null) {
            waiter.complete(message.payload());
        }
    }

    private static String subject(int node, String what) {
        return "$SM.NODE." + node + what;
    }

    private String inbox(String last) {
        return "_SM.INBOX." + config.node() + "." + last;
    }
}
