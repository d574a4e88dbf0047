package dev.stationmaster.desktop.shell;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Glyph;
import dev.stationmaster.desktop.control.Icon;
import dev.stationmaster.desktop.control.Labels;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

/// Goes anywhere and does anything by a few typed letters; Enter takes the first, Esc closes.
final class CommandPalette {
    /// Something to choose: what it is, what it does.
    record Command(Glyph glyph, String text, String kind, Runnable run) {
        List<String> key() {
            return List.of(text, kind);
        }

        /// Whether each typed fragment occurs, in any order.
        boolean matches(String[] fragments) {
            String all = (text + " " + kind).toLowerCase(Locale.ROOT);
            for (String fragment : fragments) {
                if (!all.contains(fragment)) {
                    return false;
                }
            }
            return true;
        }
    }

    private static final int SHOWN = 50;
    private static final int VISIBLE_ROWS = 9;

    private final StackPane layer = new StackPane();
    private final TextField field = new TextField();
    private final ListView<Command> list = new ListView<>();
    private final Supplier<List<Command>> commands;
    private final Function<String, Optional<Command>> address;
    private final Function<String, Optional<Command>> fallback;
    private final Function<List<String>, Stream<Command>> search;
    private final Consumer<Runnable> load;
    private List<Command> offered = List.of();
    private boolean hasMatches;

    /// @param address what an address leads to, if the typed text is one
    /// @param fallback what any text can be used for; listed after the matches, but always in view
    /// @param search further commands that match the typed fragments
    /// @param load loads further commands when the palette opens, and then calls its argument
    CommandPalette(
            Supplier<List<Command>> commands,
            Function<String, Optional<Command>> address,
            Function<String, Optional<Command>> fallback,
            Function<List<String>, Stream<Command>> search,
            Consumer<Runnable> load) {
        this.search = search;
        this.load = load;
        this.commands = commands;
        this.address = address;
        this.fallback = fallback;
        field.setId("palette-field");
        field.setPromptText(t("palette.prompt"));
        field.getStyleClass().add("palette-field");
        list.setId("palette-list");
        list.getStyleClass().add("palette-list");
        list.setFixedCellSize(34);
        list.setCellFactory(view -> new CommandCell());
        list.setOnMouseClicked(event -> run());
        list.setFocusTraversable(false);
        list.setPlaceholder(Labels.text(t("palette.none"), "muted"));
        VBox box = new VBox(field, list);
        box.getStyleClass().add("palette");
        box.setMaxSize(760, Region.USE_PREF_SIZE);
        layer.getChildren().add(box);
        layer.getStyleClass().add("dialog-layer");
        layer.setVisible(false);
        StackPane.setAlignment(box, Pos.TOP_CENTER);
        layer.setOnMousePressed(event -> close());
        field.textProperty().subscribe(this::filter);
        field.addEventFilter(KeyEvent.KEY_PRESSED, this::key);
    }

    Region node() {
        return layer;
    }

    boolean isOpen() {
        return layer.isVisible();
    }

    void open() {
        open("");
    }

    /// Opens with a text that can be copied, changed or typed over.
    void open(String text) {
        offered = commands.get();
        field.setText(text);
        filter(text);
        layer.setVisible(true);
        field.requestFocus();
        field.selectAll();
        load.accept(this::reload);
    }

    /// Keeps the selection, so that Enter runs what the user chose before the list grew.
    private void reload() {
        if (!isOpen()) {
            return;
        }
        Command selected = hasMatches ? list.getSelectionModel().getSelectedItem() : null;
        offered = commands.get();
        filter(field.getText());
        if (selected != null) {
            choose(list.getItems().stream().map(Command::key).toList().indexOf(selected.key()));
        }
    }

    void close() {
        layer.setVisible(false);
        // They refer to the open screen.
        offered = List.of();
        list.getItems().clear();
    }

    private void filter(String typed) {
        String[] fragments = typed.strip().toLowerCase(Locale.ROOT).split("\\s+");
        list.getItems()
                .setAll(Stream.of(
                                address.apply(typed.strip()).stream(),
                                offered.stream().filter(command -> command.matches(fragments)),
                                search.apply(List.of(fragments)))
                        .flatMap(commands -> commands)
                        .limit(SHOWN)
                        .toList());
        hasMatches = !list.getItems().isEmpty();
        fallback.apply(typed.strip())
                .ifPresent(
                        command -> list.getItems().add(Math.min(list.getItems().size(), VISIBLE_ROWS - 1), command));
        list.getSelectionModel().selectFirst();
        list.setPrefHeight(Math.clamp(list.getItems().size(), 1, VISIBLE_ROWS) * 34 + 12);
    }

    private void key(KeyEvent event) {
        int at = list.getSelectionModel().getSelectedIndex();
        switch (event.getCode()) {
            case KeyCode.DOWN -> choose(at + 1);
            case KeyCode.UP -> choose(at - 1);
            case KeyCode.ENTER -> run();
            case KeyCode.ESCAPE -> close();
            default -> {
                return;
            }
        }
        event.consume();
    }

    private void choose(int index) {
        if (index >= 0 && index < list.getItems().size()) {
            list.getSelectionModel().select(index);
            list.scrollTo(index);
        }
    }

    private void run() {
        Command command = list.getSelectionModel().getSelectedItem();
        if (command != null) {
            close();
            command.run().run();
        }
    }

    private static final class CommandCell extends ListCell<Command> {
        @Override
        protected void updateItem(Command command, boolean empty) {
            super.updateItem(command, empty);
            if (empty || command == null) {
                setGraphic(null);
                return;
            }
            Label kind = Labels.text(command.kind(), "faint", "small");
            kind.setMinWidth(Region.USE_PREF_SIZE);
            // The cell is as wide as the list, so a long name is truncated instead of scrolled.
            setPrefWidth(0);
            setGraphic(Labels.row(
                    10,
                    new Icon(command.glyph(), 14, "tone-muted"),
                    Labels.text(command.text()),
                    Labels.spring(),
                    kind));
        }
    }
}
