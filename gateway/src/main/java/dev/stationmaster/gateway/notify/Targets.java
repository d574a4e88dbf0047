package dev.stationmaster.gateway.notify;

import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.auth.Seal;
import dev.stationmaster.gateway.contract.NotificationRequest;
import dev.stationmaster.metadata.SettingsStore;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;

/// Keeps the targets among the settings of the cluster, with their addresses and header values sealed. Thread-safe.
final class Targets {
    private static final Logger log = LoggerFactory.getLogger(Targets.class);
    private static final String SETTING = "notification.";

    private final SettingsStore settings;
    private final Seal seal;
    /// Those that were complained of.
    private final Set<String> unreadable = ConcurrentHashMap.newKeySet();

    Targets(SettingsStore settings, Seal seal) {
        this.settings = settings;
        this.seal = seal;
    }

    /// By name.
    List<Target> all() {
        List<Target> targets = new ArrayList<>();
        settings.all().forEach((key, value) -> {
            if (key.startsWith(SETTING)) {
                read(key.substring(SETTING.length()), value).ifPresent(targets::add);
            }
        });
        targets.sort(Comparator.comparing(Target::name));
        return targets;
    }

    /// Empty for one that cannot be read, as when the secrets of the gateway were replaced.
    private Optional<Target> read(String name, String value) {
        try {
            NotificationRequest kept = Json.read(value.getBytes(StandardCharsets.UTF_8), NotificationRequest.class);
            Optional<String> address = Optional.ofNullable(kept.address()).flatMap(closed -> open(closed, name));
            if (address.isPresent()) {
                return Optional.of(Target.of(with(kept, name, address.get()), Optional.empty()));
            }
            complain(name, "its URL was encrypted with a different JWT_SECRET");
        } catch (JacksonException | Refusal e) {
            complain(name, e.toString());
        }
        return Optional.empty();
    }

    private Optional<String> open(String sealed, String boundTo) {
        return seal.open(sealed, boundTo).map(clear -> new String(clear, StandardCharsets.UTF_8));
    }

    private String close(String clear, String boundTo) {
        return seal.close(clear.getBytes(StandardCharsets.UTF_8), boundTo);
    }

    private void complain(String name, String why) {
        if (unreadable.add(name)) {
            log.warn("Webhook {} is disabled until it is added again: {}", name, why);
        }
    }

    void put(Target target) {
        unreadable.remove(target.name());
        String sealed = close(target.endpoint().url().toString(), target.name());
        Map<String, String> headers = new TreeMap<>(target.endpoint().headers());
        headers.replaceAll((header, value) -> close(value, target.name() + "\n" + header));
        settings.put(SETTING + target.name(), Json.mapper().writeValueAsString(request(target, sealed, headers)));
    }

    /// All targets with their secrets in clear text.
    List<NotificationRequest> export() {
        return all().stream()
                .map(target -> request(
                        target,
                        target.endpoint().url().toString(),
                        target.endpoint().headers()))
                .toList();
    }

    private static NotificationRequest request(Target target, String address, Map<String, String> headers) {
        return new NotificationRequest(
                target.name(),
                address,
                target.form().word(),
                target.kinds().stream().map(kind -> kind.word()).toList(),
                target.lagMessages(),
                target.lagSeconds(),
                target.dashboard(),
                headers);
    }

    /// @return whether there was one
    boolean remove(String name) {
        return settings.remove(SETTING + name);
    }

    private NotificationRequest with(NotificationRequest kept, String name, String address) {
        Map<String, String> headers = new TreeMap<>(Objects.requireNonNullElse(kept.headers(), Map.of()));
        headers.replaceAll((header, value) -> open(value, name + "\n" + header)
                .orElseThrow(() -> Refusal.invalid("header " + header + " cannot be decrypted")));
        return new NotificationRequest(
                name,
                address,
                kept.form(),
                kept.kinds(),
                kept.lagMessages(),
                kept.lagSeconds(),
                kept.dashboard(),
                headers);
    }
}
