package dev.stationmaster.gateway.notify;

import dev.stationmaster.gateway.contract.NoticeKind;
import java.util.List;

/// The settings of the Slack integration.
///
/// @param apiUrl base URL of the Slack Web API
/// @param uiUrl base URL of the links in alerts
/// @param isValid whether the last verification succeeded
public record SlackSettings(
        String apiUrl, String token, String channel, String uiUrl, List<NoticeKind> alerts, boolean isValid) {
    public static final String DEFAULT_API_URL = "https://slack.com/api";

    SlackSettings withValid(boolean valid) {
        return new SlackSettings(apiUrl, token, channel, uiUrl, alerts, valid);
    }

    /// Omits the token.
    @Override
    public String toString() {
        return "SlackSettings[channel=" + channel + ", alerts=" + alerts + "]";
    }
}
