package dev.stationmaster.desktop.feature.station;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Card;
import dev.stationmaster.desktop.control.Glyph;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.SearchLine;
import dev.stationmaster.desktop.feature.station.MessageSearch.Progress;
import dev.stationmaster.desktop.feature.station.MessageSearch.Standing;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.engine.contract.filter.FilterSyntaxException;
import dev.stationmaster.engine.contract.filter.MessageFilter;
import dev.stationmaster.gateway.contract.MessagesView;
import dev.stationmaster.gateway.contract.MessagesView.Message;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import javafx.css.PseudoClass;
import javafx.geometry.Side;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Label;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;
import javafx.scene.control.TextField;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/// Where it is typed what to search messages for, with what can be typed, and how far the search is.
final class SearchBar {
    private static final PseudoClass WRONG = PseudoClass.getPseudoClass("wrong");
    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final int LOOKED_AT = 10;
    private static final int FIELDS_MAX = 8;
    private static final int TICKS_MAX = 200;
    private static final int SHOWN_MAX = 24;

    private final Lifetime life;
    private final MessagesModel model;
    private final TextField field = new TextField();
    private final Button act;
    private final Label wrong = Labels.text("", "tone-text-bad", "small");
    private final FlowPane words = new FlowPane(6, 4);
    private final VBox below = new VBox(4, wrong, words);
    private final Label title = Labels.text("", "strong");
    private final Label detail = Labels.text("", "key-value");
    private final SearchLine line = new SearchLine();
    private final Button goOn;
    private final Card strip;
    private final SavedFilters saved;
    private final Button savedOnes;
    private final boolean isStream;
    private List<String> fields = List.of();
    private final Supplier<@Nullable Long> total;

    /// @param search begins a search for what is typed
    /// @param total how many messages there are to look at; null where that is not known
    SearchBar(Lifetime life, MessagesModel model, SavedFilters saved, Runnable search, Supplier<@Nullable Long> total) {
        this.total = total;
        this.saved = saved;
        isStream = StationName.isStream(model.station());
        this.life = life;
        this.model = model;
        field.setId("messages-where");
        field.getStyleClass().add("mono");
        field.setPromptText(t("search.prompt"));
        field.setAccessibleText(t("search.field"));
        field.setTooltip(new Tooltip(t("search.help")));
        field.setText(model.queryProperty().get().where());
        field.setOnAction(event -> search.run());
        HBox.setHgrow(field, Priority.ALWAYS);
        act = Labels.button(
                "act-read",
                t("search.act"),
                () -> {
                    if (!stop()) {
                        search.run();
                    }
                },
                "main");
        savedOnes = Labels.iconButton("act-saved-filters", Glyph.STAR, t("search.saved"), () -> offerSaved(search));
        savedOnes.setTooltip(new Tooltip(t("search.saved")));
        goOn = Labels.button("act-search-on", t("search.continue"), model::more);
        wrong.setId("messages-where-wrong");
        wrong.managedProperty().bind(wrong.visibleProperty());
        wrong.setVisible(false);
        title.setId("search-progress");
        HBox.setHgrow(line, Priority.ALWAYS);
        HBox row = Labels.row(24, new VBox(2, title, detail), line, goOn);
        row.getStyleClass().add("search-strip");
        strip = new Card(row);
        strip.managedProperty().bind(strip.visibleProperty());
        strip.setVisible(false);
        life.follow(field.textProperty(), text -> check());
        life.follow(model.searchProperty(), this::follow);
        words();
    }

    TextField field() {
        return field;
    }

    Button act() {
        return act;
    }

    /// Opens what is kept.
    Button saved() {
        return savedOnes;
    }

    private void offerSaved(Runnable search) {
        ContextMenu menu = new ContextMenu(savedMenu(search).toArray(MenuItem[]::new));
        menu.show(savedOnes, Side.BOTTOM, 0, 4);
    }

    /// To keep the filter that is typed, or forget it; and those that are kept, to search for them.
    List<MenuItem> savedMenu(Runnable search) {
        String typed = field.getText().strip();
        boolean isSaved = saved.all().contains(typed);
        MenuItem keep = new MenuItem(t(isSaved ? "search.forget" : "search.save"));
        keep.setId("act-save-filter");
        keep.setDisable(filter().isEmpty());
        keep.setOnAction(event -> {
            if (isSaved) {
                saved.forget(typed);
            } else {
                saved.save(typed);
            }
        });
        List<MenuItem> items = new ArrayList<>(List.of(keep, new SeparatorMenuItem()));
        for (String one : saved.all()) {
            MenuItem choice = new MenuItem(one);
            choice.setMnemonicParsing(false);
            choice.setOnAction(event -> {
                field.setText(one);
                search.run();
            });
            items.add(choice);
        }
        return items;
    }

    /// What can be typed, and what is wrong with what is.
    Node below() {
        return below;
    }

    /// How far the search is; seen once there is one.
    Node strip() {
        return strip;
    }

    /// What is typed; empty where that is nothing, or no filter.
    Optional<MessageFilter> filter() {
        try {
            return isBlank() ? Optional.empty() : Optional.of(parsed());
        } catch (FilterSyntaxException _) {
            return Optional.empty();
        }
    }

    private MessageFilter parsed() {
        return MessageFilter.parse(field.getText(), Figures.zone(), isStream);
    }

    private boolean isBlank() {
        return field.getText().isBlank();
    }

    /// Whether something is typed that is no filter; the user sees what is wrong.
    boolean isWrong() {
        check();
        return wrong.isVisible();
    }

    private void check() {
        String problem = "";
        try {
            if (!isBlank()) {
                var _ = parsed();
            }
        } catch (FilterSyntaxException e) {
            String before = field.getText()
                    .substring(0, Math.min(e.from(), field.getLength()))
                    .strip();
            String end = before.substring(Math.max(0, before.length() - SHOWN_MAX));
            problem = end.isEmpty() ? e.reason() : t("search.wrong", end, e.reason());
        }
        wrong.setText(problem);
        wrong.setVisible(!problem.isEmpty());
        field.pseudoClassStateChanged(WRONG, !problem.isEmpty());
    }

    /// Stops the search that is under way; false where none is.
    boolean stop() {
        MessageSearch search = model.searchProperty().get();
        boolean isRunning = search != null && search.isRunning();
        if (isRunning) {
            search.stop();
        }
        return isRunning;
    }

    /// Offers the fields that the messages have.
    void show(MessagesView view) {
        List<String> found = fieldsOf(view.messages());
        if (!found.isEmpty() && !found.equals(fields)) {
            fields = found;
            words();
        }
    }

    private static List<String> fieldsOf(List<Message> messages) {
        Set<String> names = new LinkedHashSet<>();
        for (Message message : messages.subList(0, Math.min(LOOKED_AT, messages.size()))) {
            try {
                if (!message.truncated()) {
                    names.addAll(JSON.readTree(message.readable()).propertyNames());
                }
            } catch (JacksonException _) {
                // A message that is no JSON has no fields.
            }
        }
        return names.stream()
                .filter(name -> name.matches("[\\p{L}_$][\\p{L}\\p{N}_$-]*"))
                .map(MessageFilter::bodyField)
                .limit(FIELDS_MAX)
                .toList();
    }

    private void words() {
        words.getChildren().clear();
        if (!fields.isEmpty()) {
            words.getChildren().add(Labels.text(t("search.fields"), "key-value"));
            fields.forEach(name -> words.getChildren().add(word(name)));
        }
        words.getChildren().add(Labels.text(t("search.every"), "key-value"));
        List.of("size", "time", isStream ? "subject" : "producer", "headers.")
                .forEach(name -> words.getChildren().add(word(name)));
    }

    private Button word(String name) {
        Button word = Labels.button("word-" + name, name, () -> type(name), "word");
        word.setFocusTraversable(false);
        return word;
    }

    /// Puts a field where something is to be typed next.
    private void type(String name) {
        String before = field.getText().strip();
        String joined = before.isEmpty() || before.endsWith("(") || before.matches("(?si).*\\b(and|or|not)")
                ? before + (before.isEmpty() ? "" : " ")
                : before + " and ";
        field.setText(joined + name + (name.endsWith(".") ? "" : " "));
        field.requestFocus();
        field.end();
    }

    private void follow(@Nullable MessageSearch search) {
        strip.setVisible(search != null);
        if (search == null) {
            act.setText(t("search.act"));
        } else {
            life.follow(search.progressProperty(), progress -> {
                if (model.searchProperty().get() == search) {
                    show(progress);
                }
            });
        }
    }

    private void show(Progress progress) {
        act.setText(t(progress.standing() == Standing.RUNNING ? "search.stop" : "search.act"));
        goOn.setVisible(progress.standing() == Standing.STOPPED);
        String looked = Figures.count(progress.looked());
        String found = Figures.count((long) progress.found());
        Long all = total.get();
        boolean isKnown = all != null && all >= progress.looked() && progress.standing() != Standing.DONE;
        title.setText(
                isKnown
                        ? t("search.progress", looked, Figures.count(all), found)
                        : t(progress.standing() == Standing.DONE ? "search.all" : "search.some", looked, found));
        detail.setText(detail(progress));
        double part = progress.standing() == Standing.DONE
                ? 1
                : all == null || all == 0 ? 0.5 : (double) progress.looked() / Math.max(all, progress.looked());
        boolean upwards = model.queryProperty().get().from().equals("oldest");
        line.show(part, upwards, finds(progress));
    }

    private static String detail(Progress progress) {
        if (progress.problem() != null) {
            return t("search.failed", progress.problem().message());
        }
        String took = Figures.span(progress.tookMillis());
        Long reached = progress.reachedMillis();
        String at = reached == null ? "" : Figures.time(reached);
        return switch (progress.standing()) {
            case DONE -> t("search.done", took);
            case RUNNING -> at.isEmpty() ? t("search.running") : t("search.running.at", at);
            case STOPPED -> at.isEmpty() ? t("search.stopped", took) : t("search.stopped.at", took, at);
        };
    }

    /// By stored time between where the search began and where it stands.
    private List<Double> finds(Progress progress) {
        List<Message> messages =
                model.state().best().map(MessagesView::messages).orElse(List.of());
        if (messages.isEmpty()) {
            return List.of();
        }
        double first = messages.getFirst().storedMillis();
        Long reached = progress.reachedMillis();
        double last = reached == null ? messages.getLast().storedMillis() : reached;
        List<Double> finds = new ArrayList<>();
        for (Message message : messages.subList(0, Math.min(TICKS_MAX, messages.size()))) {
            finds.add(first == last ? 0 : Math.clamp((message.storedMillis() - first) / (last - first), 0, 1));
        }
        return finds;
    }
}
