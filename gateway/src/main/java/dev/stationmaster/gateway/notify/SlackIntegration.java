package dev.stationmaster.gateway.notify;

import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.auth.Seal;
import dev.stationmaster.metadata.SettingsStore;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;

/// The Slack integration of the Memphis.dev API: a bot token and a channel, which the [Notifier] posts alerts to.
/// Thread-safe.
public final class SlackIntegration {
    /// Not a valid webhook name, so it cannot collide with one.
    static final String TARGET = "$slack";

    private static final String SETTING = "integration.slack";
    private static final long VERIFY_MILLIS = Duration.ofMinutes(15).toMillis();

    private final SettingsStore store;
    private final Seal seal;
    private final Webhook webhook;
    private final LongSupplier clock;
    private final Runnable onChange;
    private final IntegrationLog log;
    // Both are confined to the notifier's thread.
    private long verifiedMillis;
    private String deliveryFailure = "";

    /// @param onChange called after the settings changed, without this object's lock
    SlackIntegration(SettingsStore store, Seal seal, Webhook webhook, LongSupplier clock, Runnable onChange) {
        this.store = store;
        this.seal = seal;
        this.webhook = webhook;
        this.clock = clock;
        this.onChange = onChange;
        this.log = new IntegrationLog(store, "slack", clock);
        this.verifiedMillis = clock.getAsLong();
    }

    /// Empty if it is not connected, or was encrypted with a different secret.
    public Optional<SlackSettings> settings() {
        return store.get(SETTING)
                .flatMap(encrypted -> seal.open(encrypted, TARGET))
                .map(json -> Json.read(json, SlackSettings.class));
    }

    public IntegrationLog log() {
        return log;
    }

    /// Posts a test message, and stores the settings only if Slack accepts it.
    ///
    /// @throws Refusal `REFUSED` with Slack's error
    public void connect(SlackSettings settings) throws InterruptedException {
        Webhook.Answer answer = webhook.send(target(settings), Notices.test(clock.getAsLong()));
        if (!answer.isTaken()) {
            log.append("[ERR] Failed to connect: " + answer.problem());
            throw new Refusal(
                    Refusal.Kind.REFUSED,
                    "SM-INTEGRATION-REFUSED",
                    "Failed to post to Slack channel " + settings.channel() + ": " + answer.problem());
        }
        write(settings.withValid(true));
        log.append("[INF] Connected to channel " + settings.channel());
        onChange.run();
    }

    /// Stores the settings of a backup without contacting Slack, unless the integration is connected already.
    public void restore(SlackSettings settings) {
        if (settings().isEmpty()) {
            write(settings);
            onChange.run();
        }
    }

    public void disconnect() {
        if (remove()) {
            log.append("[INF] Disconnected");
            onChange.run();
        }
    }

    private synchronized boolean remove() {
        return store.remove(SETTING);
    }

    private synchronized void write(SlackSettings settings) {
        store.put(SETTING, seal.close(Json.bytes(settings), TARGET));
    }

    Optional<Target> target() {
        return settings().map(SlackIntegration::target);
    }

    private static Target target(SlackSettings settings) {
        return Target.ofSlack(TARGET, settings, "chat.postMessage");
    }

    /// Logs a change in the outcome of deliveries, and verifies the token every 15 minutes.
    ///
    /// @param failure of the last delivery, `""` if it succeeded
    void checkHealth(String failure) throws InterruptedException {
        if (!failure.equals(deliveryFailure)) {
            log.append(
                    failure.isEmpty()
                            ? "[INF] Alerts are delivered again"
                            : "[ERR] Failed to deliver an alert: " + failure);
            deliveryFailure = failure;
        }
        if (clock.getAsLong() - verifiedMillis < VERIFY_MILLIS) {
            return;
        }
        verifiedMillis = clock.getAsLong();
        Optional<SlackSettings> settings = settings();
        if (settings.isPresent()) {
            recordVerification(
                    settings.get(),
                    webhook.send(Target.ofSlack(TARGET, settings.get(), "auth.test"), Notices.test(verifiedMillis)));
        }
    }

    private synchronized void recordVerification(SlackSettings verified, Webhook.Answer answer) {
        if (answer.isTaken() != verified.isValid() && settings().equals(Optional.of(verified))) {
            write(verified.withValid(answer.isTaken()));
            log.append(
                    answer.isTaken()
                            ? "[INF] The token is valid again"
                            : "[ERR] Failed to verify the token: " + answer.problem());
        }
    }
}
