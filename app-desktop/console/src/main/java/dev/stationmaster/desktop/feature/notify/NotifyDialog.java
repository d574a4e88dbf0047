package dev.stationmaster.desktop.feature.notify;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.action.Action;
import dev.stationmaster.desktop.action.Deed;
import dev.stationmaster.desktop.control.Glyph;
import dev.stationmaster.desktop.control.Icon;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.PlainScroll;
import dev.stationmaster.desktop.control.StatePane;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.live.ViewState;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.gateway.contract.NotificationsView;
import dev.stationmaster.gateway.contract.NotificationsView.Target;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/// Who is told elsewhere, whether it works, and what can be done about it.
public final class NotifyDialog {
    private static final double WIDTH = 660;
    private static final double HEIGHT = 300;

    private final Desk desk;
    private final NotifyModel model;
    private final VBox rows = new VBox();
    private final StatePane<NotificationsView> states;
    private final Button add;

    private NotifyDialog(Desk desk, NotifyModel model) {
        Lifetime life = desk.dialogs().nextLifetime();
        this.desk = desk;
        this.model = model;
        add = Labels.button("notify-add", t("notify.add"), () -> edit(Optional.empty()), "main");
        StatePane.Offer none = new StatePane.Offer(Glyph.BELL, t("notify.none"), t("notify.none.detail"), "", () -> {});
        states = new StatePane<>(life, new PlainScroll(rows), model, Map.of(ViewState.Reason.NONE_EXIST, none));
        states.setPrefSize(WIDTH, HEIGHT);
        life.follow(model.stateProperty(), state -> state.best().ifPresent(this::draw));
    }

    /// What opens it.
    public static Deed deed(Desk desk, NotifyModel model) {
        return Deed.of(Action.NOTIFY, List.of(), () -> {
            model.begin();
            new NotifyDialog(desk, model).show();
        });
    }

    private void show() {
        Button close = Labels.button("dialog-cancel", t("close"), desk.dialogs()::close);
        VBox body = new VBox(10, Labels.text(t("notify.sentence"), "muted"), states);
        desk.dialogs().show(t("notify.title"), body, close, close, add);
    }

    private void draw(NotificationsView view) {
        rows.getChildren().setAll(view.targets().stream().map(this::row).toList());
        boolean isFull = view.targets().size() >= view.targetsMax();
        add.setDisable(isFull);
        add.setAccessibleHelp(isFull ? t("notify.full", view.targetsMax()) : "");
    }

    private Node row(Target target) {
        NotifyModel.How how = model.how(target);
        Glyph glyph = switch (how.tone()) {
            case "ok" -> Glyph.CHECK;
            case "bad" -> Glyph.CROSS;
            default -> Glyph.BELL;
        };
        HBox head = Labels.row(
                8,
                new Icon(glyph, 12, "tone-" + how.tone()),
                Labels.text(target.name(), "strong"),
                Labels.text(target.address(), "mono", "muted"),
                Labels.spring());
        head.getChildren().addAll(buttons(target));
        Label text = Labels.paragraph(
                model.removing().equals(target.name()) ? t("notify.remove.text") : how.text(), "small");
        text.getStyleClass().add(how.tone().equals("bad") ? "tone-text-bad" : "muted");
        VBox row = new VBox(3, head, text, Labels.paragraph(NotifyModel.kinds(target), "key-value"));
        row.getStyleClass().add("notify-row");
        return row;
    }

    private List<Button> buttons(Target target) {
        String name = target.name();
        Deed removal = Deed.of(Action.NOTIFY_REMOVE, List.of(name), () -> model.remove(name, desk.notices()::failed));
        if (model.removing().equals(name)) {
            Button keep = Labels.button("notify-keep", t("notify.keep"), () -> model.ask(""));
            return List.of(keep, desk.actions().button(removal, "danger"));
        }
        Deed trying = Deed.of(Action.NOTIFY_TEST, List.of(name), () -> model.tryNow(name));
        Button test = desk.actions().button(trying);
        desk.actions().menu(test, () -> List.of(trying, removal));
        return List.of(
                test,
                Labels.button("notify-change", t("notify.change"), () -> edit(Optional.of(target))),
                Labels.button("notify-remove", t("notify.remove"), () -> model.ask(name)));
    }

    private void edit(Optional<Target> target) {
        desk.dialogs().close();
        new TargetForm(desk, model, target, this::back).show();
    }

    private void back() {
        desk.dialogs().close();
        new NotifyDialog(desk, model).show();
    }
}
