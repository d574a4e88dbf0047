package dev.stationmaster.desktop.feature.clusters;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.TypedPath;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.link.LoginResult;
import dev.stationmaster.desktop.link.ServerCertificate;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.remote.KnownCluster;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.engine.contract.TlsFiles;
import dev.stationmaster.engine.input.InvalidInputException;
import dev.stationmaster.metadata.OperatingSystem;
import java.util.Locale;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.PasswordField;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/// Asks for the address and login of a remote cluster, and explains why a login failed.
public final class LoginDialog {
    private static final double WIDTH = 600;
    private static final double LABEL_WIDTH = 130;

    private final Desk desk;
    private final LoginModel model;
    private final TextField address = new TextField();
    private final TextField user = new TextField("root");
    private final PasswordField password = new PasswordField();
    private final TextField authority = new TextField();
    private final TextField certificate = new TextField();
    private final TextField key = new TextField();
    private final CheckBox savesPassword = new CheckBox(t("remote.save"));
    private final Label note = Labels.paragraph("", "tone-text-warn");
    private final VBox result = new VBox(8);
    private final Lifetime life;
    private boolean acceptsOtherVersion;

    public LoginDialog(Desk desk, LoginModel model) {
        this.desk = desk;
        this.life = desk.dialogs().nextLifetime();
        this.model = model;
    }

    public void show() {
        Button connect = Labels.button("dialog-act", t("remote.connect"), this::submit, "main");
        savesPassword.setId("remote-save");
        savesPassword.setWrapText(true);
        savesPassword.setDisable(true);
        result.setId("remote-result");
        note.managedProperty().bind(note.textProperty().isNotEmpty());
        VBox body = new VBox(
                8,
                row("address", address),
                note,
                row("user", user),
                row("password", password),
                savesPassword,
                row("ca", authority),
                row("certificate", certificate),
                row("key", key),
                result);
        body.setPrefWidth(WIDTH);
        desk.dialogs()
                .show(
                        t("remote.title"),
                        body,
                        address.getText().isEmpty() ? address : password,
                        Labels.button("dialog-cancel", t("cancel"), desk.dialogs()::close),
                        connect);
        life.follow(model.busyProperty(), busy -> connect.setText(t(busy ? "remote.connecting" : "remote.connect")));
        life.follow(address.textProperty(), text -> {
            acceptsOtherVersion = false;
            result.getChildren().clear();
            note.setText(text.strip().toLowerCase(Locale.ROOT).startsWith("http://") ? t("remote.unencrypted") : "");
        });
        life.follow(body.sceneProperty(), scene -> {
            if (scene == null) {
                model.cancel();
            }
        });
        model.checkStore(isAvailable -> {
            savesPassword.setDisable(!isAvailable);
            savesPassword.setText(t(isAvailable ? "remote.save" : "remote.save.unavailable"));
        });
    }

    /// Opens with a known cluster, and logs in at once if a password is given or stored.
    public void show(KnownCluster.Remote cluster, String givenPassword) {
        address.setText(cluster.api().toString());
        user.setText(cluster.user());
        password.setText(givenPassword);
        authority.setText(cluster.tls().trusted());
        certificate.setText(cluster.tls().certificate());
        key.setText(cluster.tls().key());
        show();
        logIn(cluster);
    }

    private Node row(String name, TextField field) {
        Label label = Labels.paragraph(t("remote.field." + name));
        label.setMinWidth(LABEL_WIDTH);
        label.setMaxWidth(LABEL_WIDTH);
        label.setLabelFor(field);
        field.setId("remote-" + name);
        field.setPromptText(t("remote.field." + name + ".prompt"));
        field.setOnAction(event -> {
            event.consume();
            submit();
        });
        HBox.setHgrow(field, Priority.ALWAYS);
        return Labels.row(10, label, field);
    }

    private void submit() {
        if (password.getText().isEmpty() || user.getText().isBlank()) {
            showProblem(t("remote.required"));
        } else {
            retry();
        }
    }

    private void retry() {
        TlsFiles tls;
        try {
            tls = new TlsFiles(file(certificate), file(key.getText().isBlank() ? certificate : key), file(authority));
        } catch (InvalidInputException invalid) {
            showProblem(String.valueOf(invalid.getMessage()));
            return;
        }
        KnownCluster.Remote.parseAddress(address.getText())
                .ifPresentOrElse(
                        api -> logIn(new KnownCluster.Remote(api, user.getText().strip(), tls)),
                        () -> showProblem(t("remote.address.invalid", address.getText())));
    }

    private static String file(TextField field) {
        return field.getText().isBlank() ? "" : TypedPath.parse(field.getText()).toString();
    }

    private void logIn(KnownCluster.Remote cluster) {
        if (result.getChildren().contains(result.getScene().getFocusOwner())) {
            // The focus would leave the dialog with the button that is removed.
            password.requestFocus();
        }
        result.getChildren().clear();
        model.logIn(
                new LoginModel.Attempt(cluster, password.getText(), savesPassword.isSelected(), acceptsOtherVersion),
                rejection -> explain(cluster, rejection));
    }

    private void explain(KnownCluster.Remote cluster, LoginResult rejection) {
        String where = cluster.api().getAuthority();
        switch (rejection) {
            case LoginResult.Failed(var reason, var detail) ->
                showProblem(t("remote.failed." + reason, where, cluster.user(), detail)
                        + localNetworkHint(reason, OperatingSystem.current()));
            case LoginResult.OtherVersion(var theirs, var ours) -> {
                showProblem(t("remote.version", where, theirs, ours));
                result.getChildren().add(Labels.button("remote-anyway", t("remote.version.anyway"), () -> {
                    acceptsOtherVersion = true;
                    retry();
                }));
            }
            case LoginResult.Untrusted(var presented) -> offerTrust(cluster, presented);
            case LoginResult.Accepted _ -> result.getChildren().clear();
        }
    }

    /// Since macOS 15, a program without the Local Network permission fails to connect as if there were no route.
    static String localNetworkHint(LoginResult.Reason reason, OperatingSystem system) {
        return reason == LoginResult.Reason.REFUSED && system == OperatingSystem.MACOS
                ? " " + t("remote.local.network")
                : "";
    }

    private void offerTrust(KnownCluster.Remote cluster, ServerCertificate presented) {
        String text = cluster.tls().trusted().isEmpty() ? "remote.untrusted" : "remote.untrusted.mismatch";
        showProblem(t(text, cluster.api().getAuthority()));
        String fingerprint = presented.fingerprint();
        int half = fingerprint.length() / 2 + 1;
        result.getChildren()
                .addAll(
                        Labels.text(
                                t(
                                        "remote.certificate",
                                        presented
                                                .certificate()
                                                .getSubjectX500Principal()
                                                .getName(),
                                        Figures.day(presented
                                                .certificate()
                                                .getNotAfter()
                                                .toInstant()
                                                .toEpochMilli())),
                                "muted"),
                        Labels.paragraph(fingerprint.substring(0, half) + "\n" + fingerprint.substring(half), "mono"),
                        Labels.button(
                                "remote-trust",
                                t("remote.trust"),
                                () -> model.trust(
                                        presented,
                                        file -> {
                                            authority.setText(file.toString());
                                            retry();
                                        },
                                        failure -> explain(cluster, failure))));
    }

    private void showProblem(String text) {
        Label problem = Labels.paragraph(text, "tone-text-bad");
        problem.setId("remote-problem");
        result.getChildren().setAll(problem);
    }
}
