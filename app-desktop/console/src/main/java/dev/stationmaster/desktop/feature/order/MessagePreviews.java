package dev.stationmaster.desktop.feature.order;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.link.MessageQuery;
import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.desktop.task.Problem;
import dev.stationmaster.desktop.task.TaskRunner;
import dev.stationmaster.gateway.contract.MessagePlace;
import dev.stationmaster.gateway.contract.MessagesView;
import java.nio.charset.StandardCharsets;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Loads the beginning of the payload of the inspected message, one request at a time. Confined to the FX thread.
final class MessagePreviews {
    private static final int CHARS_MAX = 130;

    private final String station;
    private final Supplier<ConsoleLink> link;
    private final TaskRunner runner;
    private final Runnable loaded;
    private @Nullable MessagePlace place;
    private String text = "";
    private boolean isLoading;

    /// @param loaded runs when [#of] should be called again
    MessagePreviews(String station, Supplier<ConsoleLink> link, TaskRunner runner, Runnable loaded) {
        this.station = station;
        this.link = link;
        this.runner = runner;
        this.loaded = loaded;
    }

    /// The preview, or a placeholder while it loads.
    String of(MessagePlace wanted) {
        if (wanted.equals(place)) {
            return text;
        }
        if (!isLoading) {
            isLoading = true;
            ConsoleLink cluster = link.get();
            runner.run(BackgroundTask.quiet("preview a message", _ -> read(cluster, wanted))
                    .onSuccess(preview -> text = preview)
                    .onFailure(failure ->
                            text = t("order.preview.failed", Problem.of(failure).message()))
                    .onFinished(() -> {
                        place = wanted;
                        isLoading = false;
                        loaded.run();
                    }));
        }
        return t("order.preview.loading");
    }

    private String read(ConsoleLink cluster, MessagePlace wanted) {
        MessageQuery query = new MessageQuery(wanted.partition(), "seq:" + wanted.sequence(), 1);
        return cluster.messages(station, query).messages().stream()
                .filter(message -> message.sequence() == wanted.sequence())
                .findFirst()
                .map(MessagePreviews::preview)
                .orElseGet(() -> t("order.preview.deleted"));
    }

    private static String preview(MessagesView.Message message) {
        String payload = new String(message.readable(), StandardCharsets.UTF_8).replaceAll("\\s+", " ");
        return payload.length() <= CHARS_MAX ? payload : payload.substring(0, CHARS_MAX) + "…";
    }
}
