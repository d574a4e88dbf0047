package dev.stationmaster.gateway.attention;

import dev.stationmaster.gateway.contract.AttentionView;
import dev.stationmaster.gateway.contract.AttentionView.Item;
import dev.stationmaster.metadata.MetadataException;
import dev.stationmaster.metadata.SettingsStore;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// The dismissed items, in the database so that all users and gateways share them. Each is stored with the time of its
/// latest occurrence, and a later one shows the item again. Thread-safe.
final class Dismissals {
    private static final String PREFIX = "attention_dismissed.";

    /// Longer than any occurrence is listed, except for stations with one replica and for losses.
    private static final Duration KEPT_FOR = Duration.ofDays(7);

    private final SettingsStore store;
    private final Clock clock;
    private volatile Map<String, String> lastRead = Map.of();

    Dismissals(SettingsStore store, Clock clock) {
        this.store = store;
        this.clock = clock;
    }

    /// Tests whether an item is dismissed. While the database is unavailable, the last reading applies.
    Predicate<Item> read() {
        try {
            lastRead = store.all().entrySet().stream()
                    .filter(setting -> setting.getKey().startsWith(PREFIX))
                    .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        } catch (MetadataException _) {
            // The database has an item of its own.
        }
        Map<String, String> settings = lastRead;
        return item -> item.latestMillis() != null
                && occurredMillis(item) <= parseMillis(settings.getOrDefault(key(item), ""));
    }

    void add(Item item) {
        long oldestMillis = clock.millis() - KEPT_FOR.toMillis();
        store.all().forEach((key, value) -> {
            if (key.startsWith(PREFIX)
                    && !isPermanent(key.substring(PREFIX.length()).split("\\.", 2)[0])
                    && parseMillis(value) < oldestMillis) {
                store.remove(key);
            }
        });
        store.put(key(item), String.valueOf(item.latestMillis()));
    }

    private static boolean isPermanent(String kind) {
        return kind.equals(AttentionView.SINGLE_REPLICA) || AttentionView.isLoss(kind);
    }

    private static String key(Item item) {
        AttentionView.DroppingExchange exchange = item.exchange();
        String subject = exchange == null
                ? item.details().subject()
                : UUID.nameUUIDFromBytes((exchange.vhost() + '\0' + exchange.name()).getBytes(StandardCharsets.UTF_8))
                        .toString();
        return PREFIX + item.kind() + "." + subject;
    }

    /// Some exchanges drop by design, such as one for events that nobody listens to. Uninterrupted drops are therefore
    /// one occurrence.
    private static long occurredMillis(Item item) {
        AttentionView.DroppingExchange exchange = item.exchange();
        return exchange == null ? Objects.requireNonNull(item.latestMillis()) : exchange.sinceMillis();
    }

    private static long parseMillis(String value) {
        return value.matches("\\d{1,18}") ? Long.parseLong(value) : Long.MIN_VALUE;
    }
}
