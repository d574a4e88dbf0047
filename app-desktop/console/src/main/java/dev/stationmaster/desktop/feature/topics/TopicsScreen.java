package dev.stationmaster.desktop.feature.topics;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.action.Action;
import dev.stationmaster.desktop.action.Deed;
import dev.stationmaster.desktop.control.Card;
import dev.stationmaster.desktop.control.Glyph;
import dev.stationmaster.desktop.control.Inspected;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.PageHead;
import dev.stationmaster.desktop.control.StatePane;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.i18n.TopicText;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.live.LiveModel;
import dev.stationmaster.desktop.live.ViewState;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.desktop.shell.ModelScreen;
import dev.stationmaster.desktop.traffic.MessageDraft;
import dev.stationmaster.engine.contract.filter.MessageFilter;
import dev.stationmaster.gateway.contract.ClearRetained;
import dev.stationmaster.gateway.contract.TopicDetail;
import dev.stationmaster.gateway.contract.TopicTree;
import dev.stationmaster.gateway.contract.TopicValue;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.control.TextInputControl;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/// The tree of MQTT topics, and beside it the selected one.
public final class TopicsScreen extends ModelScreen<TopicsModel> {
    private final Desk desk;
    private final BiConsumer<String, MessageDraft> sender;
    private final TextField filter = Labels.filterField("topics-filter", t("topics.filter"), 260);
    private final CheckBox retainedOnly = new CheckBox(t("topics.retained.only"));
    private final Label summary = Labels.text("", "key-value");
    private final Button messages = Labels.button("topic-messages", t("topics.messages"), this::openMessages);
    private final ObjectProperty<@Nullable Deed> clear = new SimpleObjectProperty<>();
    private final TopicTreeTable tree;

    /// @param sender opens the send dialog of a station with a draft
    public TopicsScreen(
            Desk desk, Lifetime life, TopicsModel model, BiConsumer<String, MessageDraft> sender, Clock clock) {
        super("topics", model);
        this.desk = desk;
        this.sender = sender;
        tree = new TopicTreeTable(life, model, this::onSelection, clock);
        desk.actions().menu(tree.node(), this::deeds);
        filter.setText(model.place().filter());
        retainedOnly.setId("topics-retained");
        retainedOnly.setSelected(model.place().retained());

        PageHead head = new PageHead(t("nav.topics"), List.of(new PageHead.Crumb(t("nav.topics"), () -> {})));
        head.actions(
                messages,
                desk.actions().button(life, Action.RETAINED_CLEAR, clear, "danger"),
                desk.actions().button(life, Action.TOPIC_SEND, new SimpleObjectProperty<>(send()), "main"));
        Inspected split = new Inspected(treeCard(), new TopicInspector(desk, life, model.topic(), clock).node(), 0.62);
        StatePane<TopicsModel.Window> states = new StatePane<>(life, split, model, offers());
        VBox.setVgrow(states, Priority.ALWAYS);
        Button sessions = Labels.button(
                "topics-sessions", t("topics.sessions"), () -> desk.navigator().go(new Place.MqttSessions("")), "link");
        sessions.setVisible(desk.session().rights().manages());
        root.getChildren().addAll(head, Labels.row(12, filter, retainedOnly, Labels.spring(), sessions), states);

        life.follow(filter.textProperty(), _ -> onFilter());
        life.follow(retainedOnly.selectedProperty(), _ -> onFilter());
        life.follow(model.stateProperty(), state -> state.best().ifPresent(this::show));
        life.follow(model.topic().stateProperty(), _ -> updateActions());
    }

    @Override
    public List<LiveModel<?>> live() {
        return List.of(model, model.topic());
    }

    @Override
    public List<Deed> deeds() {
        return Stream.concat(clearing().stream(), Stream.of(send())).toList();
    }

    @Override
    public Optional<TextInputControl> filterField() {
        return Optional.of(filter);
    }

    private Node treeCard() {
        summary.setId("topics-summary");
        HBox foot = Labels.row(10, summary);
        foot.getStyleClass().add("table-foot");
        Card card = new Card().with(tree.node());
        card.getChildren().add(foot);
        return card;
    }

    private Map<ViewState.Reason, StatePane.Offer> offers() {
        Runnable showAll = () -> {
            filter.clear();
            retainedOnly.setSelected(false);
        };
        return Map.of(
                ViewState.Reason.NONE_EXIST,
                new StatePane.Offer(
                        Glyph.TOPICS,
                        t("topics.none"),
                        t("topics.none.detail"),
                        t("station.connect"),
                        () -> desk.navigator().go(new Place.Connect())),
                ViewState.Reason.NONE_MATCH,
                new StatePane.Offer(Glyph.SEARCH, t("topics.unmatched"), "", t("stations.clear"), showAll));
    }

    private void onFilter() {
        Place.Topics before = model.place();
        if (!before.filter().equals(filter.getText()) || before.retained() != retainedOnly.isSelected()) {
            tree.onFilterChanged();
            model.filter(filter.getText(), retainedOnly.isSelected());
            desk.navigator().refine(model.place());
        }
    }

    private void onSelection() {
        desk.navigator().refine(model.place());
        updateActions();
    }

    private void show(TopicsModel.Window window) {
        TopicTree all = window.tree();
        tree.show(window);
        String key = all.coverage().loading()
                ? "topics.summary.loading"
                : all.coverage().truncated() ? "topics.summary.truncated" : "topics.summary";
        summary.setText(t(
                key,
                Figures.count(all.topics()),
                all.topics(),
                Figures.count(all.retained()),
                Figures.rate(all.perSecond())));
        if (!all.coverage().loading()) {
            // The topic of the address is loaded only now.
            model.selected().ifPresent(model::select);
        }
        updateActions();
    }

    private Optional<TopicDetail> detail() {
        return model.topic().snapshot().map(TopicModel.Snapshot::detail);
    }

    private void updateActions() {
        messages.setDisable(detail().map(TopicDetail::last)
                .filter(last -> desk.session().rights().mayRead(last.station()))
                .isEmpty());
        clear.set(clearing().stream().findFirst().orElse(null));
    }

    private void openMessages() {
        detail().ifPresent(detail -> {
            TopicValue last = detail.last();
            if (last != null) {
                desk.navigator()
                        .go(new Place.Messages(
                                last.station(), last.partition(), "newest", MessageFilter.ofTopic(detail.topic())));
            }
        });
    }

    /// For the selected subtree, and for the selected topic alone.
    private List<Deed> clearing() {
        Stream<String> subtree =
                tree.selectedRow().filter(row -> row.retainedBelow() > 0).map(row -> row.path() + "/#").stream();
        Stream<String> single = detail().filter(detail -> detail.retained() != null).map(TopicDetail::topic).stream();
        return Stream.concat(subtree, single)
                .map(topics -> Deed.of(
                                Action.RETAINED_CLEAR,
                                List.of(topics),
                                () -> model.clearRetained(topics, this::onCleared, desk.notices()::failed))
                        .saying(Action.RETAINED_CLEAR.text(".text"))
                        .previewing(link ->
                                List.of(TopicText.wouldClear(link.topics().countRetained(topics)))))
                .toList();
    }

    private void onCleared(ClearRetained.Result result) {
        if (result.forbidden() + result.remaining() > 0 || result.truncated()) {
            desk.notices().warn(TopicText.cleared(result));
        } else {
            desk.notices().done(TopicText.cleared(result));
        }
        model.topic().refresh();
    }

    private Deed send() {
        String topic = model.selected().filter(path -> !path.isEmpty()).orElse("TOPIC");
        return Deed.of(Action.TOPIC_SEND, List.of("MESSAGE", "--topic=" + topic), () -> {
            String station = detail().map(TopicDetail::station).orElse(TopicDetail.DEFAULT_STATION);
            sender.accept(
                    station,
                    new MessageDraft(
                            "", Map.of(), "", "", 0, "", model.selected().orElse(""), false));
        });
    }
}
