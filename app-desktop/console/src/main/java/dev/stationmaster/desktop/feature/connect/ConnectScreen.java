package dev.stationmaster.desktop.feature.connect;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Card;
import dev.stationmaster.desktop.control.Drawing;
import dev.stationmaster.desktop.control.Glyph;
import dev.stationmaster.desktop.control.Icon;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.PageHead;
import dev.stationmaster.desktop.control.PlainScroll;
import dev.stationmaster.desktop.control.StatePane;
import dev.stationmaster.desktop.control.TabStrip;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.link.FirstStation;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.live.LiveModel;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.shell.ClusterEvent;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.desktop.shell.OpenPorts;
import dev.stationmaster.desktop.shell.Screen;
import dev.stationmaster.desktop.snippets.Snippets;
import dev.stationmaster.gateway.contract.ClientProtocol;
import dev.stationmaster.gateway.contract.ConnectView;
import dev.stationmaster.gateway.contract.EventKind;
import dev.stationmaster.gateway.contract.EventView;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import javafx.beans.binding.Bindings;
import javafx.collections.ObservableList;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.Tooltip;
import javafx.scene.input.Clipboard;
import javafx.scene.input.ClipboardContent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/// How to connect a client: addresses, and a snippet for each language.
public final class ConnectScreen implements Screen {
    private static final String MASK = "••••••";
    private static final double SCROLL_BAR_WIDTH = 16;

    private final Desk desk;
    private final ConnectModel model;
    private final VBox addresses = new VBox();
    private final VBox otherPorts = new VBox();
    private final Drawing otherPortsDrawing = new Drawing();
    private final StackPane body = new StackPane();
    private final Card snippets = new Card();
    private final ToggleButton reveal = new ToggleButton(t("connect.reveal"));
    private final HBox arrival = Labels.row(8);
    private final OriginBar origin;
    private final VBox root;
    private TabStrip tabs = new TabStrip(body);
    private @Nullable ConnectView shown;

    /// @param events what happens in the cluster, the newest first
    /// @param sinceMillis since when a client is one that the user waits for
    public ConnectScreen(
            Desk desk, Lifetime life, ConnectModel model, ObservableList<EventView> events, long sinceMillis) {
        this.desk = desk;
        this.model = model;
        PageHead head = new PageHead(t("nav.connect"), List.of(new PageHead.Crumb(t("nav.connect"), () -> {})));
        reveal.setId("reveal-password");
        reveal.getStyleClass().add("quiet-toggle");
        Card where = Card.titled(t("connect.where"));
        PlainScroll scroll = new PlainScroll(new VBox(addresses, otherPorts) {
            @Override
            protected double computePrefWidth(double height) {
                return super.computePrefWidth(height) + SCROLL_BAR_WIDTH;
            }
        });
        VBox.setVgrow(scroll, Priority.ALWAYS);
        where.getChildren().add(scroll);
        where.setMinWidth(Region.USE_PREF_SIZE);
        HBox.setHgrow(snippets, Priority.ALWAYS);
        HBox both = new HBox(12, where, snippets);
        StatePane<ConnectView> states = new StatePane<>(life, both, model, Map.of());
        VBox.setVgrow(states, Priority.ALWAYS);
        origin = new OriginBar(desk, () -> model.state().best().ifPresent(this::show));
        root = new VBox(12, head, firstStationStrip(life), origin.node(), states);
        root.setId("screen-connect");
        arrival.setId("connect-arrival");
        life.follow(model.stateProperty(), state -> state.best().ifPresent(this::show));
        arrived(events, sinceMillis);
        life.onChange(events, () -> arrived(events, sinceMillis));
    }

    private Node firstStationStrip(Lifetime life) {
        Button create = Labels.button(
                "act-create-first-station",
                t("connect.station.create", FirstStation.NAME),
                () -> model.firstStation().create(desk.notices()::failed));
        HBox strip = Labels.row(
                12, Labels.paragraph(t("connect.station.missing", FirstStation.NAME)), Labels.spring(), create);
        strip.setId("connect-first-station");
        strip.getStyleClass().addAll("strip", "strip-accent");
        strip.managedProperty().bind(strip.visibleProperty());
        boolean mayCreate = desk.session().rights().mayWrite(FirstStation.NAME)
                && desk.session().rights().mayRead(FirstStation.NAME);
        life.follow(
                model.firstStation().stateProperty(),
                _ -> strip.setVisible(mayCreate && model.firstStation().isMissing()));
        return strip;
    }

    private void arrived(List<EventView> events, long sinceMillis) {
        Optional<EventView> client = events.stream()
                .filter(event -> event.kind() == EventKind.CLIENT_CONNECTED && event.atMillis() >= sinceMillis)
                .findFirst();
        arrival.getChildren()
                .setAll(client.map(event -> List.<Node>of(
                                new Icon(Glyph.CHECK, 13, "tone-ok"),
                                Labels.text(
                                        t("connect.arrived", event.text(), Figures.time(event.atMillis())), "strong")))
                        .orElseGet(() -> List.of(
                                new Icon(Glyph.RING, 11, "tone-accent"), Labels.text(t("connect.waiting"), "muted"))));
    }

    @Override
    public Region node() {
        return root;
    }

    @Override
    public List<LiveModel<?>> live() {
        return model.firstStation().exists() ? List.of(model) : List.of(model, model.firstStation());
    }

    private void show(ConnectView reported) {
        ConnectView view = origin.show(reported);
        if (view.equals(shown)) {
            return;
        }
        shown = view;
        String scheme = view.tls() == null ? "http://" : "https://";
        addresses.getChildren().clear();
        view.clients().forEach(client -> address(t("connect.client"), client));
        address(t("connect.websocket"), view.host() + ":" + view.websocketPort());
        for (ClientProtocol protocol : ClientProtocol.values()) {
            view.addresses(protocol).forEach(address -> address(protocol.title(), address));
        }
        address(t("connect.rest"), view.restUrl());
        address(t("connect.api"), scheme + view.host() + ":" + view.apiPort())
                .getChildren()
                .add(desk.actions().button(desk.actions().open(Place.Overview.ALL), "quiet"));
        address(t("connect.exporter"), scheme + view.host() + ":" + view.exporterPort() + "/metrics");
        address(t("connect.user"), view.user());
        int selected = tabs.selected();
        tabs = new TabStrip(body);
        List<Snippets.Snippet> copied = Snippets.of(view, model.password());
        List<Snippets.Snippet> masked = Snippets.of(view, MASK);
        for (int i = 0; i < copied.size(); i++) {
            String name = copied.get(i).name();
            tabs.add("snippet-" + name.toLowerCase(Locale.ROOT), name, snippet(copied.get(i), masked.get(i)));
        }
        for (ClientProtocol protocol : Snippets.protocolsOff(view)) {
            tabs.add("snippet-" + protocol.id(), t("connect.off.tab", protocol.title()), howToTurnOn(view, protocol));
        }
        tabs.select(Math.min(selected, tabs.getChildren().size() - 1));
        VBox.setVgrow(body, Priority.ALWAYS);
        HBox foot = Labels.row(10, arrival, Labels.spring(), reveal);
        foot.getStyleClass().add("card-foot");
        reveal.setTooltip(new Tooltip(t("connect.note")));
        snippets.getChildren().setAll(tabs, body, foot);
    }

    /// Lists the ports that clients do not use below the addresses.
    public void showOtherPorts(List<OpenPorts.Port> ports) {
        otherPortsDrawing.of(
                ports,
                () -> otherPorts
                        .getChildren()
                        .setAll(ports.stream()
                                .map(port -> row(port.name(), port.number()))
                                .toList()));
    }

    private HBox address(String name, String value) {
        HBox row = row(name, value);
        addresses.getChildren().add(row);
        return row;
    }

    private HBox row(String name, String value) {
        Label key = Labels.text(name, "key-value");
        key.setMinWidth(86);
        HBox row = Labels.row(8, key, Labels.text(value, "mono"), Labels.spring(), copy(value));
        row.getStyleClass().add("cause-row");

        return row;
    }

    private Node snippet(Snippets.Snippet copied, Snippets.Snippet masked) {
        VBox box = new VBox(8);
        box.getStyleClass().add("card-body");
        if (!copied.isTried()) {
            box.getChildren().add(Labels.text(t("connect.sketch"), "key-value"));
        }
        if (!copied.install().isEmpty()) {
            box.getChildren()
                    .addAll(Labels.text(t("connect.install"), "key-value"), block(copied.install(), copied.install()));
        }
        if (!copied.file().isEmpty()) {
            box.getChildren().add(Labels.paragraph(t("connect.run", copied.file(), copied.run()), "key-value"));
        }
        box.getChildren().add(block(copied.code().stripTrailing(), masked.code().stripTrailing()));
        if (copied.name().equals("Prometheus")) {
            box.getChildren().add(new MonitoringFilesPane(desk));
        }
        return new PlainScroll(box);
    }

    private Node howToTurnOn(ConnectView view, ClientProtocol protocol) {
        if (desk.session().local()) {
            Button edit = Labels.button(
                    "act-network",
                    t("network.open"),
                    () -> root.fireEvent(new ClusterEvent(ClusterEvent.EDIT_NETWORK)));
            VBox box = new VBox(8, Labels.paragraph(t("connect.off.local", protocol.title())), edit);
            box.getStyleClass().add("card-body");
            return box;
        }
        String option = Snippets.optionToTurnOn(view, protocol);
        VBox box = new VBox(
                8,
                Labels.paragraph(t("connect.off", protocol.title())),
                block(option, option),
                Labels.paragraph(t("connect.off.port", protocol.id()), "key-value"),
                Labels.paragraph(t("connect.off.hosts", protocol.id()), "key-value"));
        box.setId("connect-off");
        box.getStyleClass().add("card-body");
        return new PlainScroll(box);
    }

    private Node block(String code, String masked) {
        Label text = Labels.paragraph(masked, "mono");
        text.textProperty()
                .bind(Bindings.when(reveal.selectedProperty()).then(code).otherwise(masked));
        HBox.setHgrow(text, Priority.ALWAYS);
        HBox row = new HBox(10, text, Labels.spring(), copy(code));
        row.getStyleClass().add("code-block");
        return row;
    }

    private Button copy(String text) {
        Button button = new Button();
        button.setGraphic(new Icon(Glyph.COPY, 13));
        button.getStyleClass().setAll("status-link");
        button.setAccessibleText(t("connect.copy"));
        button.setMinWidth(Region.USE_PREF_SIZE);
        button.setOnAction(event -> {
            ClipboardContent clip = new ClipboardContent();
            clip.putString(text);
            Clipboard.getSystemClipboard().setContent(clip);
            desk.notices().done(t("copied"));
        });
        return button;
    }
}
