package dev.stationmaster.desktop.i18n;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.gateway.contract.BlockedKeys;
import dev.stationmaster.gateway.contract.DeliverySettings;
import dev.stationmaster.gateway.contract.GroupView;
import dev.stationmaster.gateway.contract.KeyBlock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Describes the order and retry settings of a consumer group and its blocked keys, for the console and the command
/// line.
public final class KeyOrderText {
    private static final List<String> CAUSES =
            List.of(KeyBlock.HOT_KEY, KeyBlock.DEAD_LETTER, KeyBlock.LOOK_AHEAD_FULL);
    private static final List<String> STATES = List.of("ready", "in-flight", "retrying", BlockedKeys.DEAD_LETTER);

    private KeyOrderText() {}

    /// Such as `Ordered by customer · retry backoff 1s,10s`.
    public static String summary(DeliverySettings settings, boolean isStrict) {
        List<String> parts = new ArrayList<>();
        if (settings.hasOrderKey()) {
            parts.add(t("delivery.ordered", settings.orderBy()));
            parts.add(t(
                    settings.waitsForDeadLetters() && settings.keepsDeadLetters()
                            ? "delivery.waits"
                            : "delivery.continues"));
        } else {
            parts.add(t(isStrict ? "delivery.strict" : "delivery.unordered"));
        }
        parts.add(
                settings.hasRetryBackoff() ? t("delivery.backoff", settings.retryBackoff()) : t("delivery.no-backoff"));
        return String.join(" · ", parts);
    }

    /// Where the settings do not have their effect; empty if they do.
    public static String warning(DeliverySettings settings) {
        List<String> sentences = new ArrayList<>();
        List<Integer> differing = settings.differingPartitions();
        if (!differing.isEmpty()) {
            sentences.add(t("delivery.differing", differing.size(), join(differing)));
        }
        if (settings.hasOrderKey() && settings.waitsForDeadLetters() && !settings.keepsDeadLetters()) {
            sentences.add(t("delivery.no-dead-letters"));
        }
        return String.join(" ", sentences);
    }

    private static String join(List<Integer> partitions) {
        return partitions.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }

    /// Empty for a cause of a later release.
    static Optional<KeyBlock> known(@Nullable KeyBlock block) {
        return Optional.ofNullable(block).filter(one -> CAUSES.contains(one.cause()));
    }

    static String diagnosis(KeyBlock block) {
        return t("diagnosis." + block.cause(), Figures.count(block.backlog()), String.valueOf(block.partition()));
    }

    static String advice(KeyBlock block) {
        return t("group.sentence." + block.cause(), String.valueOf(block.partition()));
    }

    /// Names the key that the diagnosis is about; empty if there is none.
    public static String culprit(GroupView view) {
        KeyBlock block = view.summary().diagnosis().keyBlock();
        BlockedKeys keys = view.blockedKeys();
        if (block == null || keys == null || block.sequence() == 0) {
            return "";
        }
        // The diagnosis is a moment older, and the first message of a hot key changes with each ack.
        boolean needsDeadLetter = block.cause().equals(KeyBlock.DEAD_LETTER);
        return keys.blocked().stream()
                .filter(key -> key.partition() == block.partition()
                        && (!needsDeadLetter || key.sequence() == block.sequence()))
                .findFirst()
                .map(key -> t(
                        key.key().isEmpty() ? "keys.culprit.none" : "keys.culprit",
                        key.key(),
                        backlog(keys, key),
                        Figures.count(key.sequence()),
                        key.backlog()))
                .orElse("");
    }

    /// Beyond a full look-ahead the key may have more messages.
    private static String backlog(BlockedKeys keys, BlockedKeys.Key key) {
        String count = Figures.count(key.backlog());
        return keys.lookAheadFull().contains(key.partition()) ? t("keys.at-least", count) : count;
    }

    public static String key(BlockedKeys.Key key) {
        return key.key().isEmpty() ? t("keys.none") : key.key();
    }

    public static String state(BlockedKeys.Key key) {
        return STATES.contains(key.state()) ? t("keys.state." + key.state(), key.deliveries()) : key.state();
    }

    public static String totals(BlockedKeys keys) {
        String totals = t(
                "keys.totals",
                Figures.count(keys.keys()),
                Figures.count(keys.messages()),
                Figures.count(keys.deadLetterKeys()));
        return keys.lookAheadFull().isEmpty()
                ? totals
                : t("keys.totals.full", totals, keys.lookAheadFull().size(), join(keys.lookAheadFull()));
    }
}
