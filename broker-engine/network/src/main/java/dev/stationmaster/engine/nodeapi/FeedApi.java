package dev.stationmaster.engine.nodeapi;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.stationmaster.engine.contract.FeedSubscription;
import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.router.SwitchBoard;
import dev.stationmaster.engine.subject.SubjectPattern;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.json.JsonMapper;

/// The node's part of the management feed: it confirms registrations and lists the subscriptions for the gateway, which
/// publishes the snapshots. Interest is the only state, so a client that reconnects needs no new registration.
/// Thread-safe; nothing blocks.
public final class FeedApi {
    private static final Pattern SUBSCRIPTION = Pattern.compile(
            "((?:[0-9a-f]{2})++)\\.([^.]+)\\." + Pattern.quote(FeedSubscription.SNAPSHOT_PREFIX) + "(.+)\\.([^.]+)");

    private static final long LIST_INTERVAL_MILLIS = 250;
    private static final int SUBSCRIPTIONS_PER_USER_MAX = 256;

    private final SwitchBoard board;
    private final String serverName;
    private final AtomicBoolean scheduled = new AtomicBoolean();

    /// Confined to the timer.
    private boolean listedAny;

    public FeedApi(SwitchBoard board, String serverName) {
        this.board = board;
        this.serverName = serverName;
    }

    /// Call before clients connect.
    public void start(ScheduledExecutorService timer) {
        board.serve(
                FeedSubscription.ROOT + ".*.*." + FeedSubscription.REGISTER_PREFIX + ">",
                (request, _) -> confirm(request));
        board.watchPatternsUnder(FeedSubscription.ROOT, () -> scheduleList(timer));
        scheduleList(timer);
    }

    /// The list is repeated for as long as it has subscriptions.
    private void scheduleList(ScheduledExecutorService timer) {
        if (scheduled.compareAndSet(false, true)) {
            Runnable task = () -> {
                scheduled.set(false);
                list();
                if (listedAny) {
                    scheduleList(timer);
                }
            };
            timer.schedule(task, LIST_INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    private void confirm(Message request) {
        if (request.hasReply()) {
            board.deliver(request.reply(), json(request.reply(), Map.of("name", serverName)));
        }
    }

    /// Every node knows all interest, so each delivers the list only to a gateway that is connected to it.
    private void list() {
        Map<String, Integer> counts = new HashMap<>();
        List<FeedSubscription> subscriptions = new ArrayList<>();
        for (FeedSubscription subscription : subscriptions()) {
            if (counts.merge(subscription.user(), 1, Integer::sum) <= SUBSCRIPTIONS_PER_USER_MAX) {
                subscriptions.add(subscription);
            }
        }
        if (listedAny || !subscriptions.isEmpty()) {
            board.deliverFromRemote(
                    FeedSubscription.LIST_SUBJECT, json(FeedSubscription.LIST_SUBJECT, subscriptions), true, List.of());
        }
        listedAny = !subscriptions.isEmpty();
    }

    private List<FeedSubscription> subscriptions() {
        return board.patternsUnder(FeedSubscription.ROOT).stream()
                .filter(pattern -> !SubjectPattern.hasWildcards(pattern))
                .map(SUBSCRIPTION::matcher)
                .filter(Matcher::matches)
                .map(parts -> new FeedSubscription(
                        new String(HexFormat.of().parseHex(parts.group(1)), UTF_8),
                        parts.group(2),
                        parts.group(3),
                        parts.group(4)))
                .toList();
    }

    private static Message json(String subject, Object value) {
        return Message.of(subject, JsonMapper.shared().writeValueAsBytes(value));
    }
}
