package dev.stationmaster.gateway.group;

import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.broker.BrokerLink;
import dev.stationmaster.gateway.contract.OrderView;
import dev.stationmaster.gateway.watch.Picture;
import dev.stationmaster.gateway.watch.StationFigures;
import dev.stationmaster.gateway.watch.Watch;
import dev.stationmaster.metadata.MetadataException;
import dev.stationmaster.metadata.SettingsStore;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Which stations have their deliveries recorded, and the records. Thread-safe; one thread, `recordings`, gathers
/// them.
public final class Recordings implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Recordings.class);
    private static final String SETTING = "delivery_record.";
    private static final long LOOK_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final int SETTINGS_ROUNDS = 10;

    private record Active(Recording recording, long lookedAt) {}

    private final BrokerLink link;
    private final Watch watch;
    private final SettingsStore settings;
    private final Map<String, Active> active = new ConcurrentHashMap<>();
    private final Thread thread;
    // Written by the thread, read by any.
    private volatile Set<String> always = Set.of();

    public Recordings(BrokerLink link, Watch watch, SettingsStore settings) {
        this.link = link;
        this.watch = watch;
        this.settings = settings;
        this.thread = Thread.ofVirtual().name("recordings").unstarted(this::run);
    }

    public Recordings start() {
        thread.start();
        return this;
    }

    private void run() {
        try {
            for (long round = 0; ; round++) {
                try {
                    if (round % SETTINGS_ROUNDS == 0) {
                        readSettings();
                    }
                    gather();
                } catch (MetadataException e) {
                    log.debug("Failed to read the delivery recording settings: {}", e.toString());
                } catch (RuntimeException e) {
                    log.warn("Failed to record deliveries: {}", e.toString());
                }
                TimeUnit.SECONDS.sleep(1);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void readSettings() {
        always = settings.all().entrySet().stream()
                .filter(setting -> setting.getKey().startsWith(SETTING))
                .filter(setting -> setting.getValue().equals(word(OrderView.Recording.ALWAYS)))
                .map(setting -> setting.getKey().substring(SETTING.length()))
                .collect(Collectors.toSet());
    }

    private void gather() {
        always.forEach(station -> active.computeIfAbsent(station, _ -> new Active(new Recording(), System.nanoTime())));
        active.entrySet()
                .removeIf(entry -> !always.contains(entry.getKey())
                        && System.nanoTime() - entry.getValue().lookedAt() > LOOK_NANOS);
        Picture picture = active.isEmpty() ? null : watch.look();
        if (picture != null) {
            active.forEach((name, one) -> picture.station(name)
                    .map(StationFigures::facts)
                    .ifPresent(station -> one.recording().gather(link, station)));
        }
    }

    private static String word(OrderView.Recording mode) {
        return mode.name().toLowerCase(Locale.ROOT);
    }

    /// When a station is recorded.
    public OrderView.Recording mode(String station) {
        try {
            String set = settings.get(SETTING + station).orElse(word(OrderView.Recording.WATCHED));
            return OrderView.Recording.valueOf(set.toUpperCase(Locale.ROOT));
        } catch (MetadataException _) {
            return OrderView.Recording.WATCHED;
        }
    }

    /// @param word `off`, `watched` or `always`
    public void set(String station, String word) {
        boolean isKnown = Arrays.stream(OrderView.Recording.values())
                .anyMatch(mode -> word(mode).equals(word));
        if (!isKnown) {
            throw Refusal.invalid("Invalid recording mode '" + word + "' (expected: off, watched, or always)");
        }
        settings.put(SETTING + station, word);
        readSettings();
        if (word.equals(word(OrderView.Recording.OFF))) {
            active.remove(station);
        }
    }

    /// The record of a station, which goes on for a while; empty where it is off.
    Optional<Recording> look(StationsReply.Station station) {
        if (mode(station.name()) == OrderView.Recording.OFF) {
            return Optional.empty();
        }
        Active now = active.merge(
                station.name(),
                new Active(new Recording(), System.nanoTime()),
                (known, fresh) -> new Active(known.recording(), fresh.lookedAt()));
        if (now.recording().sinceMillis() == null) {
            now.recording().gather(link, station);
        }
        return Optional.of(now.recording());
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
