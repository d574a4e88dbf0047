package dev.stationmaster.desktop.feature.deadletters;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.gateway.contract.DeadLettersView;
import dev.stationmaster.gateway.contract.JobRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;

/// Starts a resend, and asks first if it would deliver duplicates of dead letters that await an acknowledgement.
record ResendConfirmation(Desk desk, DeadLettersModel model, Consumer<DeadLettersView.Resent> onSent) {
    /// @param count how many dead letters the request selects
    void resend(JobRequest request, long count) {

        model.countAwaitingAck(
                request,
                awaitingAck -> {
                    if (awaitingAck.isEmpty()) {
                        send(request, count);
                    } else if (awaitingAck.get() == 0) {
                        // Another user may resend some of them before the job starts.
                        send(request.skippingResent(), count);
                    } else {
                        ask(request, count, awaitingAck.get());
                    }
                },
                desk.notices()::failed);
    }

    private void ask(JobRequest request, long count, long awaitingAck) {
        Button cancel = Labels.button("dialog-cancel", t("cancel"), desk.dialogs()::close);
        List<Node> buttons = new ArrayList<>(List.of(cancel));
        buttons.add(
                Labels.button("dialog-act", t("dead.duplicate.all", count), () -> confirm(request, count), "danger"));
        long others = count - awaitingAck;
        if (others > 0) {
            buttons.add(Labels.button(
                    "dialog-skip-resent",
                    t("dead.duplicate.others", others),
                    () -> confirm(request.skippingResent(), others),
                    "main"));
        }
        Label text = Labels.paragraph(t("dead.duplicate.text", awaitingAck, count), "dialog-text");
        text.setId("dialog-consequence");
        desk.dialogs().show(t("dead.duplicate.title"), text, cancel, buttons.toArray(Node[]::new));
    }

    private void confirm(JobRequest request, long count) {
        desk.dialogs().close();
        send(request, count);
    }

    private void send(JobRequest request, long count) {
        model.resend(request, count, onSent, desk.notices()::failed);
    }
}
