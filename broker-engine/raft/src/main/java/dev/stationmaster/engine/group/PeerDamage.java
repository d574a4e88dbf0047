package dev.stationmaster.engine.group;

import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.time.Ticker;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Which replicas of other nodes are damaged, as far as they said recently. A node is asked only while a caller
/// wants to know, at most twice a second. Thread-safe; no call blocks.
final class PeerDamage {
    private static final String METHOD = "damaged-replicas";
    private static final long REFRESH_NANOS = 500_000_000L;
    private static final long VALID_NANOS = 3_000_000_000L;

    private final PeerRpc peers;
    private final Ticker ticker;
    private final Map<Integer, Long> askedTicks = new ConcurrentHashMap<>();
    private final Map<Integer, Answer> answers = new ConcurrentHashMap<>();

    private record Answer(List<String> groups, long askedTicks) {}

    /// @param own the groups whose replica on this node is damaged or stopped
    PeerDamage(PeerRpc peers, Ticker ticker, Supplier<List<GroupId>> own) {
        this.peers = peers;
        this.ticker = ticker;
        peers.register(METHOD, (_, _) -> {
            String names = own.get().stream().map(GroupId::name).collect(Collectors.joining("\n"));
            return CompletableFuture.completedFuture(names.getBytes(StandardCharsets.UTF_8));
        });
    }

    /// False also if the node has not answered.
    boolean isKnownIntact(int node, GroupId group) {
        Answer answer = recentAnswer(node);
        return answer != null && !answer.groups().contains(group.name());
    }

    /// False also if the node has not answered, as one of an older release never does.
    boolean hasKnownDamage(int node) {
        Answer answer = recentAnswer(node);
        return answer != null && !answer.groups().isEmpty();
    }

    private @Nullable Answer recentAnswer(int node) {
        long now = ticker.nanos();
        Long asked = askedTicks.get(node);
        if (asked == null || now - asked >= REFRESH_NANOS) {
            askedTicks.put(node, now);
            var _ = peers.call(node, METHOD, new byte[0])
                    .thenAccept(reply -> answers.put(
                            node,
                            new Answer(
                                    new String(reply, StandardCharsets.UTF_8)
                                            .lines()
                                            .toList(),
                                    now)));
        }
        Answer answer = answers.get(node);
        return answer != null && now - answer.askedTicks() < VALID_NANOS ? answer : null;
    }
}
