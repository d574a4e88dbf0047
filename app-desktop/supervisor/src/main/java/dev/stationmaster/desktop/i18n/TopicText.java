package dev.stationmaster.desktop.i18n;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.gateway.contract.ClearRetained;
import dev.stationmaster.gateway.contract.TopicValue;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.charset.StandardCharsets;

/// What the console and the command line say about MQTT topics.
public final class TopicText {
    private TopicText() {}

    /// The beginning of a payload on one line, or its size if it is not text.
    public static String preview(TopicValue value) {
        if (value.payloadBytes() == 0) {
            return t("topics.value.empty");
        }
        String text = new String(value.decodePayload(), StandardCharsets.UTF_8).replaceAll("\\s+", " ");
        // Truncation can split the last character.
        String complete = value.truncated() && text.endsWith("\uFFFD") ? text.substring(0, text.length() - 1) : text;
        if (complete.isEmpty() || complete.chars().anyMatch(c -> c == 0xFFFD || Character.isISOControl(c))) {
            return t("topics.value.size", Figures.bytes((long) value.payloadBytes()));
        }
        return value.truncated() ? complete + "…" : complete;
    }

    public static String age(TopicValue value, long nowMillis) {
        return Figures.span(Math.max(1000, (nowMillis - value.storedMillis()) / 1000 * 1000));
    }

    /// Up to ten significant digits, without grouping.
    public static String number(double value) {
        BigDecimal rounded =
                BigDecimal.valueOf(value).round(new MathContext(10)).stripTrailingZeros();
        return Math.abs(rounded.scale()) > 12 ? rounded.toString() : rounded.toPlainString();
    }

    /// The result of a dry run.
    public static String wouldClear(ClearRetained.Result result) {
        return describe("topics.clear.count", result);
    }

    public static String cleared(ClearRetained.Result result) {
        return describe("topics.cleared", result);
    }

    private static String describe(String key, ClearRetained.Result result) {
        StringBuilder text = new StringBuilder(t(key, Figures.count(result.cleared()), result.cleared()));
        if (result.forbidden() > 0) {
            text.append(' ').append(t("topics.clear.forbidden", Figures.count(result.forbidden())));
        }
        if (result.remaining() > 0 || result.truncated()) {
            text.append(' ').append(t("topics.clear.remaining"));
        }
        return text.toString();
    }
}
