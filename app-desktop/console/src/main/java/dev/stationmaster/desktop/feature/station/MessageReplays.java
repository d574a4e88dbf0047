package dev.stationmaster.desktop.feature.station;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.action.Action;
import dev.stationmaster.desktop.action.Deed;
import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.link.ExportSpan;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.replay.ReplayDialog;
import dev.stationmaster.desktop.replay.ReplayInput;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.gateway.contract.MessagePlace;
import dev.stationmaster.gateway.contract.MessagesView.Message;
import dev.stationmaster.gateway.contract.ReplayRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.control.Button;
import javafx.scene.layout.Region;
import org.jspecify.annotations.Nullable;

/// The actions that replay a station's marked or listed messages, and import a file into it.
final class MessageReplays {
    private final Desk desk;
    private final MessagesModel model;

    private final ObjectProperty<@Nullable Deed> replaying = new SimpleObjectProperty<>();
    private final Button button;

    MessageReplays(Desk desk, Lifetime life, MessagesModel model) {
        this.desk = desk;
        this.model = model;

        button = desk.actions().button(life, Action.MESSAGES_REPLAY, replaying, "link");
        button.setMinWidth(Region.USE_PREF_SIZE);
    }

    Button button() {
        return button;
    }

    /// @param selection the command line's options for the messages
    void update(List<String> selection) {
        List<String> words = new ArrayList<>(List.of(model.station(), "--to-group=GROUP"));
        words.addAll(selection);
        replaying.set(Deed.of(Action.MESSAGES_REPLAY, words, () -> new ReplayDialog(desk, input()).show()));
    }

    Stream<Deed> deeds() {
        ReplayInput file = new ReplayInput(model.station(), null, "");
        return Stream.concat(
                Stream.ofNullable(replaying.get()),
                Stream.of(Deed.of(
                        Action.MESSAGES_IMPORT, List.of(model.station()), () -> new ReplayDialog(desk, file).show())));
    }

    private ReplayInput input() {

        List<MessagePlace> marked = model.marks().markedProperty().get().stream()
                .map(MessagesModel.Key::place)
                .toList();
        if (!marked.isEmpty()) {
            return new ReplayInput(
                    model.station(),
                    ReplayRequest.Source.messages(model.station(), marked),
                    t("replay.what.marked", marked.size()));
        }
        ExportSpan span = model.spans().getFirst();
        String listed = t(span.partition() == 0 && !span.from().contains(":") ? "replay.what.all" : "replay.what.some");
        return new ReplayInput(
                model.station(),
                ReplayRequest.Source.range(span.station(), span.partition(), span.from(), span.until(), span.where()),
                span.where().isEmpty() ? listed : t("export.what.where", listed, span.where()));
    }

    /// Offers to move a message of an AMQP dead-letter queue back, because a resend would put it into that queue
    /// again.
    static void moveBackOrElse(Desk desk, String station, Message message, Consumer<Message> resend) {
        if (message.headers().stream().noneMatch(header -> header.name().equals("sm-origin"))) {
            resend.accept(message);
            return;
        }
        MessagePlace place = MessagesModel.Key.of(message).place();
        ReplayInput input = new ReplayInput(
                station, ReplayRequest.Source.messages(station, List.of(place)), t("replay.what.one", place.written()));
        ConsoleLink cluster = desk.session().link();
        desk.runner()
                .run(BackgroundTask.quiet(
                                "dead-letter-queues", _ -> cluster.replays().deadLetterQueues(station))
                        .onSuccess(queues -> {
                            if (!queues.causes().isEmpty()) {
                                new ReplayDialog(desk, input).show();
                            } else {
                                resend.accept(message);
                            }
                        })
                        .onFailure(_ -> resend.accept(message)));
    }
}
