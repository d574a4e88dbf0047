package dev.stationmaster.desktop.i18n;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.engine.contract.MqttSessionDetails;
import dev.stationmaster.engine.contract.MqttSessionInfo;
import dev.stationmaster.engine.contract.MqttSessionRequests;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Describes MQTT sessions, for the console and the command line.
public final class MqttSessionText {
    private MqttSessionText() {}

    public static String state(MqttSessionInfo session, long nowMillis) {
        long millis = Math.max(1000, (nowMillis - session.sinceMillis()) / 1000 * 1000);
        return t(session.online() ? "sessions.online" : "sessions.offline", Figures.span(millis));
    }

    public static String expiry(MqttSessionInfo session, long nowMillis) {
        if (session.expirySeconds() == 0) {
            return t("sessions.expiry.clean");
        }
        return session.online()
                ? t("sessions.expiry.online", Figures.span(session.expirySeconds() * 1000))
                : t("sessions.expiry.offline", Figures.span(session.expiresAtMillis() - nowMillis));
    }

    /// Its topic and flags.
    public static String will(MqttSessionDetails.Will will) {
        return t("sessions.will.topic", will.topic(), will.qos())
                + (will.retain() ? ", " + t("sessions.will.retained") : "")
                + (will.delaySeconds() == 0
                        ? ""
                        : ", " + t("sessions.will.delay", Figures.span(will.delaySeconds() * 1000)));
    }

    public static String payload(MqttSessionDetails.Will will) {
        String head = new String(Base64.getDecoder().decode(will.payload()), StandardCharsets.UTF_8);
        return will.payloadBytes() > MqttSessionDetails.WILL_HEAD_BYTES ? head + "…" : head;
    }

    /// The options of MQTT 5 that it has; `""` for none.
    public static String options(MqttSessionDetails.Filter filter) {
        return Stream.of(
                        filter.noLocal() ? t("sessions.no-local") : "",
                        filter.retainAsPublished() ? t("sessions.retain-as-published") : "")
                .filter(option -> !option.isEmpty())
                .collect(Collectors.joining(", "));
    }

    /// What deleting the session does, a sentence each.
    public static List<String> consequences(MqttSessionDetails details) {
        List<String> sentences = new ArrayList<>();
        Long backlog = details.backlog();
        sentences.add(
                backlog == null
                        ? t("sessions.discards.unknown")
                        : t("sessions.discards", backlog, Figures.count(backlog)));
        if (details.session().online()) {
            sentences.add(t("sessions.disconnects"));
        }
        if (details.will() != null) {
            sentences.add(t("sessions.publishes-will", details.will().topic()));
        }
        return sentences;
    }

    public static String deleted(MqttSessionRequests.Deleted deleted) {
        Long discarded = deleted.discarded();
        return discarded == null
                ? t("sessions.deleted.unknown", deleted.clientId())
                : t("sessions.deleted", deleted.clientId(), discarded, Figures.count(discarded));
    }
}
