package dev.stationmaster.desktop.feature.station;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.action.Deed;
import dev.stationmaster.desktop.control.Card;
import dev.stationmaster.desktop.control.DataTable;
import dev.stationmaster.desktop.control.DeliveryMarks;
import dev.stationmaster.desktop.control.Glyph;
import dev.stationmaster.desktop.control.Icon;
import dev.stationmaster.desktop.control.Inspected;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.StatePane;
import dev.stationmaster.desktop.control.Tables;
import dev.stationmaster.desktop.control.VisibleText;
import dev.stationmaster.desktop.i18n.DispositionText;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.i18n.GroupLabel;
import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.desktop.link.MessageQuery;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.live.ViewState;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.desktop.shell.FollowLinks;
import dev.stationmaster.desktop.shell.LinkedSchemas;
import dev.stationmaster.engine.contract.filter.MessageFilter;
import dev.stationmaster.engine.input.InvalidInputException;
import dev.stationmaster.gateway.contract.MessagesView;
import dev.stationmaster.gateway.contract.MessagesView.Delivery;
import dev.stationmaster.gateway.contract.MessagesView.Message;
import dev.stationmaster.gateway.contract.PayloadFields;
import dev.stationmaster.gateway.contract.StationView;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.ComboBox;
import javafx.scene.control.ComboBoxBase;
import javafx.scene.control.Label;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.control.TextField;
import javafx.scene.control.TextInputControl;
import javafx.scene.control.Tooltip;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.ScrollEvent;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/// The messages of a station as rows with their preview, and an inspector beside them.
final class MessagesPane {
    private static final int PREVIEW = 160;
    private static final int FIELDS_MAX = 3;

    private final Desk desk;
    private final MessagesModel model;
    private final boolean isStream;
    private final TableView<Message> table = Tables.table("messages-table");
    private final ComboBox<Integer> partition = new ComboBox<>();
    private final ComboBox<From> from = new ComboBox<>();
    private final TextField value = new TextField();
    private final Label queueNote = Labels.paragraph(t("messages.queue"), "key-value");
    private final FollowLine follow;
    private final Button more;
    private final MessageInspector inspector;
    private final SearchBar search;
    private final MessageDeeds deeds;
    private final ColumnChooser chooser;
    private final MissingPartitionsBanner missing;
    private final VBox root;
    private List<String> fields = List.of();
    /// A time without a day is one of today.
    private boolean showsDays;
    /// Set by the first message that has one.
    private boolean showsTopics;
    private List<StationView.Partition> partitions = List.of();

    /// @param sendAgain offers a message to be changed and sent; empty where messages are not sent from here
    MessagesPane(
            Desk desk,
            Lifetime life,
            StationModel station,
            MessagesModel model,
            Optional<Consumer<Message>> sendAgain) {
        this.desk = desk;
        this.model = model;
        isStream = StationName.isStream(model.station());
        more = Labels.button("act-more", t("messages.more"), model::more, "link");
        more.setMinWidth(Region.USE_PREF_SIZE);
        inspector = new MessageInspector(
                desk.runner(),
                () -> new LinkedSchemas(desk.session(), model.station()),
                this::loadWhole,
                message -> desk.navigator()
                        .go(new Place.Journey(model.station(), message.partition(), message.sequence())),
                new FollowLinks(desk, "link"),
                (before, after) -> Comparison.open(desk, before, after),
                sendAgain);
        search = new SearchBar(
                life, model, new SavedFilters(desk.preferences(), desk.session()), this::ask, this::total);
        follow = new FollowLine(model, this::goOn);
        deeds = new MessageDeeds(desk, life, model, table);
        chooser = new ColumnChooser(desk, model.station(), table::getItems, this::columns);
        columns();
        table.getStyleClass().add("tight");
        Label order = Labels.text(t("messages.order"), "key-value");
        order.setId("messages-order");
        order.setTooltip(new Tooltip(t("messages.order.why")));
        order.setGraphic(new Icon(Glyph.RIGHT, 11, "tone-faint"));
        more.setMinWidth(Region.USE_PREF_SIZE);
        FlowPane foot = new FlowPane(
                12,
                4,
                follow.node(),
                chooser.button((DataTable<?>) table),
                deeds.replay(),
                deeds.take(),
                deeds.delete(),
                more,
                order);
        foot.getStyleClass().add("flowing-foot");
        VBox.setVgrow(table, Priority.ALWAYS);
        Card rows = new Card(table, foot);
        Inspected split = new Inspected(rows, inspector.node(), 0.63);
        VBox.setVgrow(split, Priority.ALWAYS);
        missing = new MissingPartitionsBanner(model::reload);
        queueNote.setId("messages-queue");
        queueNote.setVisible(false);
        queueNote.managedProperty().bind(queueNote.visibleProperty());
        root = new VBox(12, missing.node(), new VBox(6, tools(), search.below(), queueNote), search.strip(), split);
        root.addEventFilter(KeyEvent.KEY_PRESSED, this::key);
        table.addEventFilter(ScrollEvent.SCROLL, event -> {
            // Who goes down wants to read what is there.
            if (event.getDeltaY() < 0 && model.follows()) {
                model.pause();
            }
        });
        life.follow(table.getSelectionModel().selectedItemProperty(), message -> {
            if (message != null) {
                // Rows are replaced when a delivery goes on; the message is still the same.
                boolean another = !inspector.shows(message);
                model.chosenProperty().set(MessagesModel.Key.of(message));
                inspect(message);
                follow.show(table.getItems().size());
                if (another && MessagesModel.isLoadedWhole(message)) {
                    loadWhole(message);
                }
            }
        });
        inspect(null);
        life.follow(search.field().textProperty(), text -> explain());
        life.follow(
                model.marks().markedProperty(),
                marked -> follow.show(table.getItems().size()));
        life.follow(
                station.stateProperty(),
                state -> state.best().ifPresent(view -> {
                    partitions = view.partitions();
                    partitions(view.settings().partitions());
                    model.setWorkingQueue(view.settings().retentionType().equals("ack_based"));
                    queueNote.setVisible(model.isWorkingQueue());
                }));
        life.follow(model.stateProperty(), state -> state.best().ifPresent(this::show));
    }

    private void loadWhole(Message head) {
        model.whole(
                head,
                whole -> {
                    if (MessagesModel.Key.of(whole)
                            .equals(model.chosenProperty().get())) {
                        inspect(whole);
                    }
                },
                desk.notices()::failed);
    }

    Node node() {
        return root;
    }

    void find() {
        search.field().requestFocus();
    }

    /// What can be done to the messages that are marked, chosen or asked for.
    List<Deed> deeds() {
        return deeds.all();
    }

    /// @param send empty where messages are not sent from here
    Map<ViewState.Reason, StatePane.Offer> offers(Optional<Runnable> send) {
        return Map.of(
                ViewState.Reason.NONE_EXIST,
                new StatePane.Offer(
                        Glyph.STATIONS,
                        t("messages.none"),
                        t("messages.none.detail"),
                        t(send.isPresent() ? "station.send" : "station.connect"),
                        send.orElse(() -> desk.navigator().go(new Place.Connect()))),
                ViewState.Reason.NONE_MATCH,
                new StatePane.Offer(
                        Glyph.SEARCH, t("messages.nomatch"), t("messages.nomatch.detail"), t("messages.newest"), () -> {
                            from.setValue(From.NEWEST);
                            partition.setValue(0);
                            ask();
                        }));
    }

    private void partitions(int number) {
        if (partition.getItems().size() != number + 1) {
            partition.setOnAction(null);
            partition.getItems().setAll(IntStream.rangeClosed(0, number).boxed().toList());
            partition.setValue(model.queryProperty().get().partition());
            partition.setOnAction(event -> ask());
        }
    }

    private void show(MessagesView view) {
        search.show(view);
        missing.show(view.missing());
        List<String> wanted = model.queryProperty().get().isSearch()
                ? search.filter().map(MessageFilter::bodyFields).orElse(List.of())
                : List.of();
        ZoneId zone = Figures.zone();
        long todayMillis = LocalDate.now(zone).atStartOfDay(zone).toInstant().toEpochMilli();
        boolean hasOlder = view.messages().stream().anyMatch(message -> message.storedMillis() < todayMillis);
        boolean hasTopics = showsTopics
                || view.messages().stream().anyMatch(message -> !message.topic().isEmpty());
        if (!wanted.equals(fields) || hasOlder != showsDays || hasTopics != showsTopics) {
            showsTopics = hasTopics;
            showsDays = hasOlder;
            fields = wanted;
            columns();
        }
        MessageSearch searching = model.searchProperty().get();
        String idle = model.isWorkingQueue() ? t(model.isLive() ? "messages.queue.idle" : "messages.none") : "";
        table.setPlaceholder(Labels.text(
                searching == null ? idle : t(searching.isRunning() ? "search.running" : "search.nothing"), "faint"));
        Tables.update(table, view.messages(), MessagesModel.Key::of);
        model.chosen(view).ifPresent(message -> {
            Tables.select(table, MessagesModel.Key.of(message), MessagesModel.Key::of);
            inspect(message);
        });
        follow.show(view.messages().size());
        more.setVisible(view.next() != null && searching == null);
    }

    /// Space has the list stand still and go on, but where it types or presses something.
    private void key(KeyEvent event) {
        if (MessageInspector.COMPARE.match(event)) {
            inspector.compare();
            event.consume();
            return;
        }
        boolean isFree = !(event.getTarget() instanceof TextInputControl
                || event.getTarget() instanceof ButtonBase
                || event.getTarget() instanceof ComboBoxBase<?>);
        if (event.getCode() == KeyCode.SPACE && isFree && follow.toggle()) {
            event.consume();
        }
    }

    private void goOn() {
        table.getSelectionModel().clearSelection();
        inspect(null);
        model.goOn();
        table.scrollTo(0);
    }

    /// What is nearest ends first: a search, then the look at a message, then the marks.
    boolean escape() {
        if (search.stop()) {
            return true;
        }
        boolean open = model.chosenProperty().get() != null;
        if (!open && !model.marks().markedProperty().get().isEmpty()) {
            model.marks().clear();
            return true;
        }
        model.chosenProperty().set(null);
        table.getSelectionModel().clearSelection();
        inspect(null);
        return open;
    }

    private void inspect(@Nullable Message message) {
        inspector.show(message);
        explain();
    }

    private void explain() {
        inspector.explain(search.filter());
    }

    private Node tools() {
        partition.setId("messages-partition");
        MessageQuery query = model.queryProperty().get();
        partition.setValue(query.partition());
        partition.setConverter(Labels.choices(number -> number == 0 ? t("messages.all") : t("map.partition", number)));
        from.setId("messages-from");
        from.getItems().setAll(From.values());
        from.setValue(From.of(query.from()));
        value.setText(from.getValue().typed(query.from()));
        from.setConverter(Labels.choices(kind -> t("messages.from." + kind)));
        value.setId("messages-value");
        value.setPrefWidth(190);
        value.visibleProperty().bind(from.valueProperty().map(kind -> kind == From.SEQUENCE || kind == From.TIME));
        value.managedProperty().bind(value.visibleProperty());
        value.promptTextProperty().bind(from.valueProperty().map(kind -> t("messages.prompt." + kind)));
        from.setOnAction(event -> {
            value.clear();
            if (from.getValue() == From.NEWEST || from.getValue() == From.OLDEST) {
                ask();
            }
        });
        partition.setOnAction(event -> ask());
        value.setOnAction(event -> ask());
        HBox box = Labels.row(10, partition, from, value, search.field(), search.saved(), search.act());
        box.getStyleClass().add("tools");
        return box;
    }

    private void ask() {
        Integer chosen = partition.getValue();
        int where = chosen == null ? 0 : chosen;
        String start;
        try {
            start = from.getValue().asked(value.getText().strip());
        } catch (InvalidInputException wrong) {
            desk.notices().failed(wrong);
            return;
        }
        if (search.isWrong()) {
            return;
        }
        String filter = search.filter().map(MessageFilter::toString).orElse("");
        model.read(where, start, filter);
        desk.navigator().refine(new Place.Messages(model.station(), where, start, filter));
    }

    /// How many messages a search goes through, null where nobody knows.
    private @Nullable Long total() {
        MessageQuery query = model.queryProperty().get();
        if (partitions.isEmpty() || query.from().contains(":")) {
            return null;
        }
        long all = 0;
        for (StationView.Partition one : partitions) {
            if (query.partition() == 0 || one.partition() == query.partition()) {
                Long messages = one.messages();
                if (messages == null) {
                    return null;
                }
                all += messages;
            }
        }
        return all;
    }

    /// In a search, the fields that it names replace the preview. The inspector shows what a narrow table leaves out.
    private void columns() {
        TableColumn<Message, Message> source = isStream
                ? Tables.text(t("messages.subject"), 100, Message::subject, "mono")
                : Tables.text(t("messages.producer"), 78, row -> GroupLabel.ofProducer(row.producer()));
        TableColumn<Message, Message> size =
                Tables.text(t("messages.size"), 60, row -> Figures.bytes(row.size()), "figure", "muted");
        TableColumn<Message, Message> delivery = Tables.column(t("messages.delivery"), 66, MessagesPane::delivery);
        TableColumn<Message, Message> preview =
                Tables.text(t("messages.preview"), 160, MessagesPane::preview, "mono", "muted", Tables.PREVIEW);
        List<TableColumn<Message, Message>> columns = new ArrayList<>(List.of(
                deeds.column(),
                Tables.text(t("messages.part"), 46, row -> String.valueOf(row.partition()), "figure"),
                Tables.text(t("messages.sequence"), 70, row -> Figures.count(row.sequence()), "figure", "mono"),
                Tables.text(t("messages.stored"), showsDays ? 190 : 112, this::stored, "mono", "muted"),
                source,
                size,
                delivery));
        if (showsTopics) {
            columns.add(
                    columns.indexOf(source),
                    Tables.text(t("messages.topic"), 130, row -> VisibleText.line(row.topic()), "mono"));
        }
        List<String> chosen = chooser.chosen();
        Stream.concat(chosen.stream(), fields.stream().limit(FIELDS_MAX))
                .distinct()
                .forEach(name -> FieldColumns.reader(name)
                        .ifPresent(read -> columns.add(Tables.text(VisibleText.line(name), 90, read, "mono"))));
        if (fields.isEmpty()) {
            columns.add(preview);
        }
        table.getColumns().setAll(columns);
        Tables.makeRoom(
                table, chosen.isEmpty() ? List.of(size, source, delivery) : List.of(size, preview, source, delivery));
    }

    private String stored(Message message) {
        return showsDays ? Figures.dayMillis(message.storedMillis()) : Figures.timeMillis(message.storedMillis());
    }

    private static void delivery(TableCell<Message, Message> cell, Message message) {
        HBox marks = Labels.row(5);
        StringBuilder words = new StringBuilder();
        for (Delivery group : message.delivery()) {
            marks.getChildren()
                    .add(new Icon(
                            DeliveryMarks.glyph(group.dispositionOrState()),
                            11,
                            "tone-" + DeliveryMarks.tone(group.dispositionOrState())));
            words.append(words.isEmpty() ? "" : ", ")
                    .append(GroupLabel.ofConsumers(group.group()))
                    .append(' ')
                    .append(DispositionText.of(group.dispositionOrState()));
        }
        cell.setGraphic(marks);
        cell.setAccessibleText(words.toString());
    }

    private static String preview(Message message) {
        String head = message.payload().substring(0, Math.min(message.payload().length(), PREVIEW / 3 * 4 + 4) / 4 * 4);
        String text = new String(PayloadFields.readable(head, message.fields()), StandardCharsets.UTF_8);
        StringBuilder line = new StringBuilder();
        text.chars()
                .limit(PREVIEW)
                .forEach(sign -> line.append(
                        Character.isISOControl(sign) || Character.getType(sign) == Character.FORMAT
                                ? '·'
                                : (char) sign));
        return line.toString();
    }
}
