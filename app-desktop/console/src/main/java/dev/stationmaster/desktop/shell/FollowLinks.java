package dev.stationmaster.desktop.shell;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.masking.FieldMask;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.engine.contract.AmqpProperties;
import dev.stationmaster.engine.contract.MqttStoredProperties;
import dev.stationmaster.gateway.contract.MessagesView;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javafx.scene.control.Button;
import javafx.scene.layout.HBox;

/// The buttons that follow a message's trace ID and its correlation ID through all stations.
public final class FollowLinks {
    /// W3C Trace Context. A trace ID of zeros is invalid.
    private static final Pattern TRACEPARENT = Pattern.compile("\\p{XDigit}{2}-(?!0{32})(\\p{XDigit}{32})-.+");

    private static final Pattern CORRELATION_HEADER = Pattern.compile("(?i)(amqp\\.|x[-_])?correlation[-_]?id");

    private final Desk desk;
    private final Button trace;
    private final Button correlation;
    private final HBox row;

    /// @param styles of the buttons
    public FollowLinks(Desk desk, String... styles) {
        this.desk = desk;
        trace = Labels.button("follow-trace", t("followid.trace"), () -> {}, styles);
        correlation = Labels.button("follow-correlation", t("followid.correlation"), () -> {}, styles);
        row = Labels.row(10, correlation, trace);
        trace.setVisible(false);
        correlation.setVisible(false);
        row.visibleProperty().bind(trace.visibleProperty().or(correlation.visibleProperty()));
        List.of(row, trace, correlation).forEach(node -> node.managedProperty().bind(node.visibleProperty()));
    }

    /// Takes no room while the message has neither ID.
    public HBox node() {
        return row;
    }

    public void show(MessagesView.Message message) {
        List<AmqpProperties.Row> headers = MessagesView.headerRows(message.headers(), message.amqp());
        offer(trace, headers.stream().map(FollowLinks::traceId));
        offer(correlation, headers.stream().map(this::correlationId));
    }

    private void offer(Button button, Stream<String> candidates) {
        Optional<String> id = candidates
                .filter(text -> !text.isBlank() && !text.equals(FieldMask.MARK))
                .findFirst();
        button.setVisible(id.isPresent());
        button.setOnAction(_ -> id.map(Place.Follow::new).ifPresent(desk.navigator()::go));
    }

    private static String traceId(AmqpProperties.Row header) {
        Matcher parts = TRACEPARENT.matcher(header.value());
        return header.name().equalsIgnoreCase("traceparent") && parts.matches() ? parts.group(1) : "";
    }

    private String correlationId(AmqpProperties.Row header) {
        if (header.name().equals(MqttStoredProperties.HEADER)) {
            boolean isMasked = Stream.of("correlation-id", "correlation-data")
                    .anyMatch(desk.session().mask()::covers);
            return isMasked ? "" : MqttStoredProperties.decode(header.value()).correlationData();
        }
        return CORRELATION_HEADER.matcher(header.name()).matches() ? header.value() : "";
    }
}
