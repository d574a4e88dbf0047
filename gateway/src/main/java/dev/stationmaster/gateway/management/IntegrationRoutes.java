package dev.stationmaster.gateway.management;

import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.api.IntegrationEndpoints;
import dev.stationmaster.gateway.compat.AnswerForms;
import dev.stationmaster.gateway.compat.IntegrationForm;
import dev.stationmaster.gateway.contract.NoticeKind;
import dev.stationmaster.gateway.notify.IntegrationLog;
import dev.stationmaster.gateway.notify.SlackIntegration;
import dev.stationmaster.gateway.notify.SlackSettings;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// Serves [IntegrationEndpoints].
public final class IntegrationRoutes {
    private static final String TENANT = "$memphis";
    private static final String MASKED_TOKEN = "xoxb-****";
    private static final Pattern CHANNEL = Pattern.compile("#?[A-Za-z0-9_.-]{1,80}");
    private static final Map<String, NoticeKind> ALERTS = Map.of(
            "poison_message_alert", NoticeKind.DEAD_LETTERS,
            "schema_validation_fail_alert", NoticeKind.REFUSED,
            "disconnection_events_alert", NoticeKind.DISCONNECTIONS);

    private final SlackIntegration slack;

    public IntegrationRoutes(SlackIntegration slack) {
        this.slack = slack;
    }

    public void addTo(ApiRouter router) {
        router.add(IntegrationEndpoints.CREATE, this::save);
        router.add(IntegrationEndpoints.UPDATE, this::save);
        router.add(IntegrationEndpoints.DISCONNECT, this::disconnect);
        router.add(IntegrationEndpoints.GET, this::get);
        router.add(
                IntegrationEndpoints.LIST,
                _ -> slack.settings().stream().map(IntegrationRoutes::form).toArray(IntegrationForm[]::new));
        router.add(IntegrationEndpoints.GET_LOG, this::log);
        router.add(IntegrationEndpoints.SUGGEST, request -> {
            request.compatBody("request_content");
            return new AnswerForms.Done();
        });
    }

    private IntegrationForm save(ApiRequest<IntegrationForm.Save> request) throws InterruptedException {
        IntegrationForm.Save body = request.compatBody("name");
        if (!isSlack(body.name())) {
            throw rejected("Unsupported integration type - " + body.name()
                    + "; tiered storage and functions are not available");
        }
        SlackSettings settings = settings(body);
        try {
            slack.connect(settings);
        } catch (Refusal e) {
            throw e.kind() == Refusal.Kind.INVALID ? rejected(e.text()) : e;
        }
        return form(settings);
    }

    private SlackSettings settings(IntegrationForm.Save body) {
        Optional<SlackSettings> stored = slack.settings();
        String url =
                key(body, "url").or(() -> stored.map(SlackSettings::apiUrl)).orElse(SlackSettings.DEFAULT_API_URL);
        String token = key(body, "auth_token")
                .filter(text -> !text.equals(MASKED_TOKEN))
                // Another server must not receive the stored token.
                .or(() -> stored.filter(old -> old.apiUrl().equals(url)).map(SlackSettings::token))
                .orElseThrow(() -> rejected("keys.auth_token is required"));
        String channel = key(body, "channel_id")
                .filter(CHANNEL.asMatchPredicate())
                .orElseThrow(() -> rejected("keys.channel_id must be a Slack channel ID, such as C0123456789"));
        String uiUrl = Optional.ofNullable(body.uiUrl())
                .filter(text -> !text.isBlank())
                .orElseThrow(() -> rejected("ui_url is required"));
        Map<String, Boolean> properties = Objects.requireNonNullElse(body.properties(), Map.of());
        List<NoticeKind> alerts = ALERTS.entrySet().stream()
                .filter(alert -> Boolean.TRUE.equals(properties.get(alert.getKey())))
                .map(Map.Entry::getValue)
                .sorted()
                .toList();
        return new SlackSettings(url, token, channel, uiUrl, alerts, true);
    }

    private static Optional<String> key(IntegrationForm.Save body, String name) {
        return Optional.ofNullable(body.keys()).map(keys -> keys.get(name)).filter(value -> !value.isBlank());
    }

    private AnswerForms.Done disconnect(ApiRequest<IntegrationForm.Disconnect> request) {
        if (isSlack(request.compatBody("name").name())) {
            slack.disconnect();
        }
        return new AnswerForms.Done();
    }

    private Object get(ApiRequest<Void> request) {
        Optional<SlackSettings> settings =
                isSlack(IntegrationEndpoints.NAME.of(request)) ? slack.settings() : Optional.empty();
        return settings.isPresent() ? form(settings.get()) : Json.mapper().nullNode();
    }

    private IntegrationForm.LogEntry[] log(ApiRequest<Void> request) {
        List<IntegrationLog.Entry> entries =
                isSlack(IntegrationEndpoints.NAME.of(request)) ? slack.log().entries() : List.of();
        return entries.stream()
                .map(entry -> new IntegrationForm.LogEntry(
                        entry.id(),
                        entry.message(),
                        Instant.ofEpochMilli(entry.atMillis()).toString(),
                        TENANT))
                .toArray(IntegrationForm.LogEntry[]::new);
    }

    /// Returns false for the other integrations that clients query, which are never connected.
    ///
    /// @throws Refusal `REFUSED` for an unknown name
    private static boolean isSlack(String name) {
        return switch (name.toLowerCase(Locale.ROOT)) {
            case "slack" -> true;
            case "s3", "github" -> false;
            default -> throw rejected("Unsupported integration type - " + name);
        };
    }

    private static IntegrationForm form(SlackSettings settings) {
        Map<String, Boolean> properties = new TreeMap<>();
        ALERTS.forEach((name, kind) -> properties.put(name, settings.alerts().contains(kind)));
        return new IntegrationForm(
                1,
                "slack",
                Map.of("auth_token", MASKED_TOKEN, "channel_id", settings.channel()),
                properties,
                TENANT,
                settings.isValid());
    }

    private static Refusal rejected(String message) {
        return new Refusal(Refusal.Kind.REFUSED, "SM-INTEGRATION-REFUSED", message);
    }
}
