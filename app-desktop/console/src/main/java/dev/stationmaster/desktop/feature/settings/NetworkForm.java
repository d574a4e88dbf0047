package dev.stationmaster.desktop.feature.settings;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.cluster.ClusterOptions;
import dev.stationmaster.desktop.cluster.NetworkSettings;
import dev.stationmaster.desktop.cluster.PortKey;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.engine.input.InvalidInputException;
import dev.stationmaster.gateway.contract.ClientProtocol;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.PasswordField;
import javafx.scene.control.TextField;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// The fields of [NetworkDialog].
final class NetworkForm {
    private static final List<PortKey> ALWAYS_SERVED =
            List.of(PortKey.CLIENT, PortKey.WEBSOCKET, PortKey.REST, PortKey.API, PortKey.EXPORTER, PortKey.MONITOR);
    private static final int PORT_COLUMNS = 3;
    private static final double PORT_WIDTH = 72;
    private static final int PORT_MAX = 65_535;

    private final NetworkModel.Current current;
    private final CheckBox otherDevices = new CheckBox(t("network.devices"));
    private final PasswordField password = passwordField("password");
    private final PasswordField repeated = passwordField("repeated");
    private final ComboBox<String> tls = new ComboBox<>();
    private final TextField anonymous = new TextField();
    private final CheckBox localLogin = new CheckBox(t("network.local-login"));
    private final Map<PortKey, TextField> ports = new EnumMap<>(PortKey.class);
    private final Map<ClientProtocol, CheckBox> protocols = new EnumMap<>(ClientProtocol.class);
    private final VBox root;

    NetworkForm(NetworkModel.Current current) {
        this.current = current;
        otherDevices.setId("network-devices");
        otherDevices.setSelected(!current.settings().isLocal());
        root = new VBox(
                10,
                otherDevices,
                Labels.paragraph(t("network.devices.detail"), "key-value"),
                passwordRows(),
                tlsRows(),
                Labels.text(t("network.ports"), "strong"),
                portGrid(),
                Labels.paragraph(t("network.ports.detail"), "key-value"),
                localLoginRow(),
                anonymousRow());
    }

    Region node() {
        return root;
    }

    Node firstField() {
        return otherDevices;
    }

    /// @throws InvalidInputException naming the field
    NetworkSettings settings() {
        Map<PortKey, Integer> numbers = new EnumMap<>(PortKey.class);
        ports.forEach((key, field) -> {
            if (!field.isDisable()) {
                numbers.put(key, parsePort(field));
            }
        });
        Set<ClientProtocol> served = protocols.entrySet().stream()
                .filter(entry -> entry.getValue().isSelected())
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
        return new NetworkSettings(
                host(), numbers, served, tls.getValue(), anonymous.getText().strip(), localLogin.isSelected());
    }

    /// Returns `""` if the present password stays.
    ///
    /// @throws InvalidInputException if a new one is needed and is missing or mistyped
    String rootPassword() {
        if (!current.hasDefaultPassword() || !otherDevices.isSelected()) {
            return "";
        }
        if (password.getText().isEmpty() || password.getText().equals(ClusterOptions.DEFAULT_PASSWORD)) {
            throw new InvalidInputException(t("network.password.missing"));
        }
        if (!password.getText().equals(repeated.getText())) {
            throw new InvalidInputException(t("network.password.differs"));
        }
        return password.getText();
    }

    /// An address that `up --host` has set stays while the check box does not change.
    private String host() {
        if (otherDevices.isSelected() != current.settings().isLocal()) {
            return current.settings().host();
        }
        return otherDevices.isSelected() ? NetworkSettings.ALL_ADDRESSES : ClusterOptions.LOOPBACK;
    }

    private static int parsePort(TextField field) {
        String text = field.getText().strip();
        int port = text.matches("[0-9]{1,5}") ? Integer.parseInt(text) : 0;
        if (port < 1 || port > PORT_MAX) {
            throw new InvalidInputException(t("network.port.invalid", field.getAccessibleText(), text));
        }
        return port;
    }

    private static PasswordField passwordField(String name) {
        PasswordField field = new PasswordField();
        field.setId("network-" + name);
        field.setPromptText(t("network." + name));
        field.setAccessibleText(t("network." + name));
        return field;
    }

    private Node passwordRows() {
        VBox rows = new VBox(6, Labels.paragraph(t("network.password.detail")), Labels.row(10, password, repeated));
        return shownWhile(rows, otherDevices.selectedProperty().map(isOn -> isOn && current.hasDefaultPassword()));
    }

    private Node tlsRows() {
        tls.setId("network-tls");
        tls.setAccessibleText(t("network.tls"));
        tls.getItems().setAll(NetworkSettings.TLS_OFF, "on", "mutual");
        tls.setConverter(Labels.choices(mode -> t("network.tls." + mode)));
        tls.setValue(current.settings().tls());
        Label warning = Labels.paragraph(t("network.unencrypted"), "tone-text-warn");
        warning.setId("network-unencrypted");
        return new VBox(
                6,
                Labels.row(10, Labels.text(t("network.tls"), "strong"), tls),
                shownWhile(
                        warning,
                        otherDevices.selectedProperty().and(tls.valueProperty().isEqualTo(NetworkSettings.TLS_OFF))));
    }

    private Node portGrid() {
        GridPane grid = new GridPane(10, 8);
        for (PortKey key : ALWAYS_SERVED) {
            String name = t("network.port." + key);
            addPort(grid, key, name, Labels.text(name));
        }
        for (ClientProtocol protocol : ClientProtocol.values()) {
            CheckBox isServed = new CheckBox(protocol.title());
            isServed.setId("network-" + protocol.id());
            isServed.setSelected(current.settings().protocols().contains(protocol));
            protocols.put(protocol, isServed);
            addPort(grid, PortKey.of(protocol), protocol.title(), isServed)
                    .disableProperty()
                    .bind(isServed.selectedProperty().not());
        }
        return grid;
    }

    private TextField addPort(GridPane grid, PortKey key, String name, Region label) {
        TextField field = new TextField(Integer.toString(current.settings().port(key)));
        field.setId("network-port-" + key.name().toLowerCase(Locale.ROOT));
        field.setAccessibleText(t("network.port", name));
        field.setPrefWidth(PORT_WIDTH);
        label.setMinWidth(Region.USE_PREF_SIZE);
        int column = ports.size() % PORT_COLUMNS * 2;
        grid.add(label, column, ports.size() / PORT_COLUMNS);
        grid.add(field, column + 1, ports.size() / PORT_COLUMNS);
        ports.put(key, field);
        return field;
    }

    private Node localLoginRow() {
        localLogin.setId("network-local-login");
        localLogin.setSelected(current.settings().localLogin());
        return new VBox(6, localLogin, Labels.paragraph(t("network.local-login.detail"), "key-value"));
    }

    private Node anonymousRow() {
        anonymous.setId("network-anonymous");
        anonymous.setText(current.settings().mqttAnonymous());
        anonymous.setPromptText(t("network.anonymous.prompt"));
        anonymous.setAccessibleText(t("network.anonymous"));
        return new VBox(
                6,
                Labels.row(10, Labels.text(t("network.anonymous"), "strong"), anonymous),
                Labels.paragraph(t("network.anonymous.detail"), "key-value"));
    }

    private static Node shownWhile(Node node, ObservableValue<Boolean> condition) {
        node.visibleProperty().bind(condition);
        node.managedProperty().bind(condition);
        return node;
    }
}
