package dev.stationmaster.desktop.feature.station;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.engine.input.InvalidInputException;
import dev.stationmaster.gateway.broker.TimingHeaders;
import dev.stationmaster.gateway.contract.MessageTiming;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.ComboBox;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import org.jspecify.annotations.Nullable;

/// The fields of the send dialog that schedule a message or give it a TTL.
final class TimingFields {
    private enum Mode {
        NOW,
        DELAY,
        AT,
        EVERY,
        CRON;

        String text(String suffix) {
            return t("station.send.timing." + name().toLowerCase(Locale.ROOT) + suffix);
        }
    }

    private final ComboBox<Mode> mode = new ComboBox<>();
    private final TextField value = new TextField();
    private final TextField zone = new TextField(defaultZone());
    private final TextField ttl = new TextField();
    private final HBox row;

    /// @param canSchedule false for a NATS stream, whose schedules need subjects of their own
    TimingFields(Lifetime life, boolean canSchedule) {
        mode.setConverter(Labels.choices(choice -> choice.text("")));
        mode.getItems().setAll(Mode.values());
        mode.setValue(Mode.NOW);
        ttl.setPromptText(t("station.send.optional"));
        Node modeBox = MessageFields.labeled("send-when", t("station.send.timing"), mode);
        Node valueBox = MessageFields.labeled("send-schedule", t("station.send.timing.value"), value);
        Node zoneBox = MessageFields.labeled("send-zone", t("station.send.timing.time-zone.name"), zone);
        Node ttlBox = MessageFields.labeled("send-ttl", t("station.send.timing.ttl.name"), ttl);
        row = canSchedule ? new HBox(10, modeBox, valueBox, zoneBox, ttlBox) : new HBox(ttlBox);
        life.follow(mode.valueProperty(), chosen -> {
            value.clear();
            value.setPromptText(chosen == Mode.NOW ? "" : chosen.text(".prompt"));
            valueBox.setDisable(chosen == Mode.NOW);
            zoneBox.setDisable(!usesZone());
        });
    }

    Node node() {
        return row;
    }

    void onChange(Lifetime life, Runnable changed) {
        List.of(value, zone, ttl).forEach(field -> life.onChange(field.textProperty(), changed));
        life.onChange(mode.valueProperty(), changed);
    }

    MessageTiming timing() {
        return new MessageTiming(
                valueOf(Mode.DELAY),
                valueOf(Mode.AT),
                valueOf(Mode.EVERY),
                valueOf(Mode.CRON),
                usesZone() ? zone.getText().strip() : null,
                ttl.getText().isBlank() ? null : ttl.getText().strip());
    }

    /// What is wrong with the input; `""` if nothing is.
    String problem() {
        if (mode.getValue() != Mode.NOW && value.getText().isBlank()) {
            return mode.getValue().text(".required");
        }
        try {
            new TimingHeaders(Figures.zone(), option -> t("station.send.timing." + option + ".name"))
                    .of(timing(), Instant.now());
            return "";
        } catch (InvalidInputException e) {
            return String.valueOf(e.getMessage());
        }
    }

    /// The options of `produce` that do the same.
    static List<String> options(MessageTiming timing) {
        return Stream.of(
                        option("delay", timing.delay()),
                        option("at", timing.at()),
                        option("every", timing.every()),
                        option("cron", timing.cron()),
                        option("time-zone", timing.timeZone()),
                        option("ttl", timing.ttl()))
                .flatMap(Optional::stream)
                .toList();
    }

    private static Optional<String> option(String name, @Nullable String value) {
        return Optional.ofNullable(value).map(text -> "--" + name + "=" + text);
    }

    private boolean usesZone() {
        return mode.getValue() == Mode.AT || mode.getValue() == Mode.CRON;
    }

    private @Nullable String valueOf(Mode wanted) {
        return mode.getValue() == wanted ? value.getText().strip() : null;
    }

    /// The zone in which the console shows times, unless that is a fixed offset, which schedules do not accept.
    private static String defaultZone() {
        String id = Figures.zone().getId();
        return ZoneId.getAvailableZoneIds().contains(id) ? id : "UTC";
    }
}
