package dev.stationmaster.desktop.feature.users;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.action.Action;
import dev.stationmaster.desktop.action.Deed;
import dev.stationmaster.desktop.control.Card;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.PageHead;
import dev.stationmaster.desktop.control.StatePane;
import dev.stationmaster.desktop.control.Tables;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.live.LiveModel;
import dev.stationmaster.desktop.shell.Actions;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.desktop.shell.Screen;
import dev.stationmaster.gateway.contract.Rights;
import dev.stationmaster.gateway.contract.Role;
import dev.stationmaster.gateway.contract.UserKind;
import dev.stationmaster.gateway.contract.UsersView;
import dev.stationmaster.gateway.contract.UsersView.Row;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableView;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/// Applications and people with what each may do; of the chosen one his connections, and whether he may use a station.
public final class UsersScreen implements Screen {
    private final UsersModel model;
    private final UserDeeds deeds;
    private final Rights own;
    private final TableView<Row> applications = Tables.table("applications-table");
    private final TableView<Row> people = Tables.table("people-table");
    private final TableView<UsersView.Connection> connections = Tables.table("connections-table");
    private final ObjectProperty<Deed> role = new SimpleObjectProperty<>();
    private final ObjectProperty<Deed> password = new SimpleObjectProperty<>();
    private final ObjectProperty<Deed> removing = new SimpleObjectProperty<>();
    private final Label sentence = Labels.text("", "muted");
    private final Label name = Labels.text("", "strong");
    private final Label made = Labels.text("", "key-value");
    private final Label reads = Labels.paragraph("", "mono");
    private final Label writes = Labels.paragraph("", "mono");
    private final TextField station = new TextField();
    private final Label verdict = Labels.paragraph("");
    private final VBox root;
    private @Nullable Row chosen;

    public UsersScreen(Desk desk, Lifetime life, UsersModel model) {
        this.model = model;
        this.deeds = new UserDeeds(desk, model);
        this.own = desk.session().rights();
        PageHead head = new PageHead(t("nav.users"), List.of(new PageHead.Crumb(t("nav.users"), () -> {})));
        head.beside(sentence);
        head.actions(
                desk.actions().button(deeds.add(UserKind.MANAGEMENT)),
                desk.actions().button(deeds.add(UserKind.APPLICATION), "main"));
        columns();
        desk.actions().menu(applications, this::deeds);
        desk.actions().menu(people, this::deeds);
        StatePane<UsersView> states =
                new StatePane<>(life, new HBox(12, lists(), side(desk.actions(), life)), model, Map.of());
        VBox.setVgrow(states, Priority.ALWAYS);
        root = new VBox(12, head, states);
        root.setId("screen-users");
        life.follow(applications.getSelectionModel().selectedItemProperty(), user -> choose(user, people));
        life.follow(people.getSelectionModel().selectedItemProperty(), user -> choose(user, applications));
        life.follow(station.textProperty(), typed -> judge());
        life.follow(model.stateProperty(), state -> state.best().ifPresent(this::show));
    }

    @Override
    public Region node() {
        return root;
    }

    @Override
    public List<LiveModel<?>> live() {
        return List.of(model);
    }

    @Override
    public List<Deed> deeds() {
        return Stream.of(
                        role.get(),
                        password.get(),
                        removing.get(),
                        deeds.add(UserKind.APPLICATION),
                        deeds.add(UserKind.MANAGEMENT))
                .filter(Objects::nonNull)
                .toList();
    }

    private void columns() {
        for (TableView<Row> table : List.of(applications, people)) {
            table.getColumns()
                    .setAll(List.of(
                            Tables.column(t("users.column.user"), 180, this::name),
                            Tables.text(t("users.column.reads"), 190, UsersScreen::reads),
                            Tables.text(t("users.column.writes"), 170, UsersScreen::writes)));
        }
        applications
                .getColumns()
                .add(Tables.text(t("users.column.live"), 140, user -> Figures.count(user.connected()), "figure"));
        people.getColumns()
                .add(Tables.text(
                        t("users.column.seen"),
                        140,
                        user -> user.loginMillis() == null ? "–" : Figures.day(user.loginMillis()),
                        "figure"));
        var client = Tables.text(t("users.column.client"), 90, UsersView.Connection::client, "muted");
        connections
                .getColumns()
                .setAll(List.of(
                        Tables.text(t("users.column.from"), 150, UsersView.Connection::address, "mono"),
                        client,
                        Tables.text(t("users.column.since"), 90, open -> Figures.time(open.sinceMillis()), "figure")));
        Tables.makeRoom(connections, List.of(client));
        applications.setPlaceholder(Labels.text(t("users.applications.none"), "faint"));
        connections.setPlaceholder(Labels.text(t("users.connections.none"), "faint"));
    }

    private Node lists() {
        applications.setPrefHeight(260);
        people.setMinHeight(96);
        people.setPrefHeight(150);
        station.setId("users-station");
        station.setPromptText(t("users.station"));
        station.setAccessibleText(t("users.station"));
        station.setMinWidth(170);
        verdict.setId("users-verdict");
        HBox trial = Labels.row(12, station, verdict);
        trial.getStyleClass().add("card-body");
        VBox lists = new VBox(12, Card.titled(t("users.people")).with(people));
        if (own.manages()) {
            lists.getChildren().addFirst(Card.titled(t("users.applications")).with(applications));
        }
        lists.getChildren().forEach(card -> VBox.setVgrow(card, Priority.ALWAYS));
        lists.getChildren().add(Card.titled(t("users.may")).with(trial));
        HBox.setHgrow(lists, Priority.ALWAYS);
        return lists;
    }

    private Node side(Actions actions, Lifetime life) {
        HBox head = Labels.row(10, name, Labels.spring(), made);
        head.getStyleClass().add("card-head");
        VBox may = new VBox(
                10,
                new VBox(4, Labels.text(t("users.read"), "muted"), reads),
                new VBox(4, Labels.text(t("users.write"), "muted"), writes),
                actions.button(life, Action.USER_ROLE, role));
        may.getStyleClass().add("card-body");
        HBox foot = Labels.row(
                8,
                actions.button(life, Action.USER_PASSWORD, password),
                actions.button(life, Action.USER_REMOVE, removing, "danger"));
        foot.getStyleClass().add("card-foot");
        connections.setPrefHeight(120);
        Card side = new Card(head, may, Card.rule()).with(connections);
        side.getChildren().add(foot);
        side.setMinWidth(300);
        side.setPrefWidth(344);
        return side;
    }

    private void name(TableCell<Row, Row> cell, Row user) {
        Label beside = user.name().equals(own.user())
                ? Labels.pill(t("users.you"), "accent")
                : Labels.text(user.description(), "muted");
        cell.setGraphic(Labels.row(6, Labels.text(user.name(), "strong"), beside));
        cell.setAccessibleText(user.name());
    }

    private static String reads(Row user) {
        Role role = user.role();
        return role == null ? t("users.everything") : some(role.allowRead(), role.denyRead());
    }

    private static String writes(Row user) {
        Role role = user.role();
        return role == null ? t("users.everything") : some(role.allowWrite(), role.denyWrite());
    }

    private static String some(List<String> allowed, List<String> denied) {
        String all = String.join(", ", allowed);
        return allowed.isEmpty() ? "–" : denied.isEmpty() ? all : t("users.but", all, String.join(", ", denied));
    }

    private void show(UsersView view) {
        List<Row> programs = view.users().stream()
                .filter(user -> user.kind() == UserKind.APPLICATION)
                .toList();
        List<Row> persons = view.users().stream()
                .filter(user -> user.kind() != UserKind.APPLICATION)
                .toList();
        sentence.setText(own.manages() ? t("users.sentence", programs.size(), persons.size()) : t("rights.users"));
        Tables.update(applications, programs, Row::name);
        Tables.update(people, persons, Row::name);
        if (applications.getSelectionModel().isEmpty()
                && people.getSelectionModel().isEmpty()) {
            (programs.isEmpty() ? people : applications).getSelectionModel().select(0);
        }
    }

    private void choose(@Nullable Row user, TableView<Row> other) {
        if (user == null) {
            return;
        }
        chosen = user;
        other.getSelectionModel().clearSelection();
        name.setText(user.name());
        made.setText(
                user.createdBy().isEmpty() ? "" : t("users.by", Figures.day(user.createdMillis()), user.createdBy()));
        reads.setText(reads(user));
        writes.setText(writes(user));
        Tables.update(connections, user.connections(), UsersView.Connection::address);
        role.set(deeds.role(user));
        password.set(deeds.password(user.name()));
        removing.set(deeds.remove(user));
        judge();
    }

    private void judge() {
        String asked = station.getText().strip();
        if (chosen == null || asked.isEmpty()) {
            verdict.setText("");
            return;
        }
        verdict.setText(AccessCheck.describe(chosen.rights(), asked));
    }
}
