package dev.stationmaster.desktop.feature.users;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.action.Action;
import dev.stationmaster.desktop.action.Deed;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.VisibleText;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.desktop.task.Problem;
import dev.stationmaster.gateway.contract.Role;
import dev.stationmaster.gateway.contract.UserImpact;
import dev.stationmaster.gateway.contract.UserKind;
import dev.stationmaster.gateway.contract.UserRequest;
import dev.stationmaster.gateway.contract.UsersView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.PasswordField;
import javafx.scene.control.TextField;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/// What can be done to users, each with its dialog. A dialog stays until the cluster has taken what it says.
final class UserDeeds {
    private static final int NAMED_MAX = 8;

    private final Desk desk;
    private final UsersModel model;
    private final Label problem = Labels.paragraph("", "tone-text-bad");
    private @Nullable Role previewedRole;

    UserDeeds(Desk desk, UsersModel model) {
        this.desk = desk;
        this.model = model;
        problem.setMaxWidth(440);
        problem.managedProperty().bind(problem.textProperty().isNotEmpty());
    }

    Deed add(UserKind kind) {
        Action action = kind == UserKind.APPLICATION ? Action.USER_ADD : Action.PERSON_ADD;
        return Deed.of(action, List.of("new-user"), () -> {
            TextField name = new TextField();
            TextField description = new TextField();
            TextField password = new PasswordField();
            CheckBox allowsShort = shortPasswordOption();
            RoleFields role = new RoleFields(Optional.of(Role.NOTHING));
            Runnable add = () -> {
                UserRequest request = UserRequest.builder(name.getText().strip())
                        .kind(kind)
                        .password(given(password))
                        .allowShortPassword(ifSelected(allowsShort))
                        .role(role.role().orElse(null))
                        .description(description.getText())
                        .build();
                model.change(
                        "add " + request.name(), cluster -> cluster.addUser(request), this::hasPassword, this::failed);
            };
            ask(
                    action,
                    "",
                    name,
                    add,
                    named("name", name),
                    named("description", description),
                    new VBox(6, named("password", password), allowsShort),
                    role);
        });
    }

    Deed role(UsersView.Row user) {
        return Deed.of(Action.USER_ROLE, words(user), () -> {
                    RoleFields fields = new RoleFields(Optional.ofNullable(user.role()));
                    previewedRole = null;
                    ask(
                            Action.USER_ROLE,
                            user.name(),
                            fields.first(),
                            () -> previewOrSetRole(user.name(), fields.role()),
                            fields);
                })
                .unless(user.kind() == UserKind.ROOT ? t("users.root.stays") : "");
    }

    /// A role that stops something is saved only when the user has seen that, and confirms it.
    private void previewOrSetRole(String name, Optional<Role> role) {
        if (role.isEmpty() || role.get().equals(previewedRole)) {
            setRole(name, role);
            return;
        }
        model.change(
                "preview role " + name,
                cluster -> cluster.previewUserChange(name, role),
                impact -> {
                    if (problem.getScene() == null) {
                        return;
                    }
                    if (impact.equals(UserImpact.NONE)) {
                        setRole(name, role);
                    } else {
                        askToConfirm(role.get(), String.join("\n", impact.lines()));
                    }
                },
                failure -> askToConfirm(role.get(), Problem.of(failure).message()));
    }

    private void askToConfirm(Role role, String warning) {
        previewedRole = role;
        problem.setText(VisibleText.lines(warning + "\n" + t("users.role.confirm")));
    }

    private static List<String> describe(UserImpact impact) {
        return impact.equals(UserImpact.NONE) ? List.of(t("users.impact.none")) : impact.lines();
    }

    private void setRole(String name, Optional<Role> role) {
        model.change(
                "role " + name,
                cluster -> {
                    cluster.setRole(name, role);
                    return t("users.role.set", name);
                },
                this::done,
                this::failed);
    }

    /// His name and the role that he has, as the command line says them.
    private static List<String> words(UsersView.Row user) {
        Role role = user.role();
        if (role == null || role.equals(Role.NOTHING)) {
            return List.of(user.name(), role == null ? "--everything" : "--nothing");
        }
        List<String> words = new ArrayList<>(List.of(user.name()));
        role.allowRead().forEach(pattern -> words.add("--read=" + pattern));
        role.allowWrite().forEach(pattern -> words.add("--write=" + pattern));
        role.denyRead().forEach(pattern -> words.add("--deny-read=" + pattern));
        role.denyWrite().forEach(pattern -> words.add("--deny-write=" + pattern));
        return words;
    }

    Deed password(String name) {
        return Deed.of(Action.USER_PASSWORD, List.of(name), () -> {
            TextField password = new PasswordField();
            CheckBox allowsShort = shortPasswordOption();
            Runnable set = () -> {
                UserRequest.Password wish = UserRequest.Password.builder()
                        .password(given(password))
                        .allowShortPassword(ifSelected(allowsShort))
                        .build();
                model.change(
                        "password " + name,
                        cluster -> cluster.setPassword(name, wish),
                        this::hasPassword,
                        this::failed);
            };
            VBox fields = new VBox(6, named("password", password));
            if (desk.session().rights().manages() && !name.equals("root")) {
                fields.getChildren().add(allowsShort);
            }
            ask(Action.USER_PASSWORD, name, password, set, fields);
        });
    }

    private static CheckBox shortPasswordOption() {
        CheckBox option = new CheckBox(t("users.password.short"));
        option.setId("user-password-short");
        return option;
    }

    Deed remove(UsersView.Row user) {
        String name = user.name();
        Runnable remove = () -> model.change(
                "remove " + name,
                cluster -> {
                    cluster.removeUser(name);
                    return t("users.removed", name);
                },
                desk.notices()::done,
                desk.notices()::failed);
        String open = user.connections().stream()
                .limit(NAMED_MAX)
                .map(one -> "\n" + t("users.connection", one.address(), one.node(), Figures.time(one.sinceMillis())))
                .collect(Collectors.joining("", "", user.connected() > NAMED_MAX ? "\n…" : ""));
        boolean isOwn = name.equals(desk.session().rights().user());
        return Deed.of(Action.USER_REMOVE, List.of(name), remove)
                .saying(Action.USER_REMOVE.text(".text", name, user.connected()) + open)
                .previewing(link -> describe(link.previewUserChange(name, Optional.empty())))
                .unless(user.kind() == UserKind.ROOT ? t("users.root.stays") : isOwn ? t("users.own.stays") : "");
    }

    private void ask(Action action, String name, Node focus, Runnable act, Node... fields) {
        problem.setText("");
        VBox body = new VBox(12, Labels.paragraph(action.text(".text", name), "dialog-text"));
        body.getChildren().addAll(fields);
        body.getChildren().add(problem);
        desk.dialogs().nextLifetime().onEnd(body.getChildren()::clear);
        Button cancel = Labels.button("dialog-cancel", t("cancel"), desk.dialogs()::close);
        Button verb = Labels.button("dialog-act", action.text(".verb"), act, "main");
        desk.dialogs().show(action.text("", name), body, focus, cancel, verb);
    }

    private void hasPassword(UserRequest.Done done) {
        String made = done.password();
        if (made == null) {
            done(t("users.can", done.name()));
            return;
        }
        TextField shown = new TextField(made);
        shown.setEditable(false);
        shown.getStyleClass().add("mono");
        Button copy = Labels.button(
                "password-copy", t("users.copy"), () -> desk.actions().copy(made), "main");
        Button close = Labels.button("dialog-cancel", t("users.kept"), desk.dialogs()::close);
        VBox body = new VBox(12, named("made", shown), Labels.paragraph(t("users.once"), "dialog-text"));
        desk.dialogs().close();
        desk.dialogs().show(t("users.can", done.name()), body, copy, close, copy);
    }

    private void done(String text) {
        desk.dialogs().close();
        desk.notices().done(text);
    }

    private void failed(Exception failure) {
        if (problem.getScene() == null) {
            desk.notices().failed(failure);
        } else {
            problem.setText(Problem.of(failure).message());
        }
    }

    private static @Nullable Boolean ifSelected(CheckBox option) {
        return option.isSelected() ? Boolean.TRUE : null;
    }

    private static @Nullable String given(TextField password) {
        return password.getText().isEmpty() ? null : password.getText();
    }

    private static Node named(String name, TextField field) {
        field.setId("user-" + name);
        field.setAccessibleText(t("users." + name));
        return new VBox(4, Labels.text(t("users." + name), "muted"), field);
    }
}
