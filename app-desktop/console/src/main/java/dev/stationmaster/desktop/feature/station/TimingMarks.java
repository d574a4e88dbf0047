package dev.stationmaster.desktop.feature.station;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.gateway.broker.TimingHeaders;
import dev.stationmaster.gateway.contract.MessagesView.Header;
import dev.stationmaster.gateway.contract.MessagesView.Message;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Shows when a stored message expires, and that a schedule published it.
final class TimingMarks {
    private TimingMarks() {}

    /// Sentences for the inspector; empty for a message with neither.
    static String describe(Message message) {
        return Stream.of(
                        header(message, TimingHeaders.SCHEDULER).map(_ -> t("messages.scheduled")),
                        expiryMillis(message).map(millis -> t("messages.expires", Figures.day(millis))))
                .flatMap(Optional::stream)
                .collect(Collectors.joining(" · "));
    }

    private static Optional<Long> expiryMillis(Message message) {
        return header(message, TimingHeaders.TTL)
                .flatMap(ttl -> TimingHeaders.expiryMillis(message.storedMillis(), ttl));
    }

    private static Optional<String> header(Message message, String name) {
        return message.headers().stream()
                .filter(header -> header.name().equals(name))
                .map(Header::value)
                .findFirst();
    }
}
