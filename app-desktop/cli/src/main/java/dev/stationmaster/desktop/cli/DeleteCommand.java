package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.desktop.link.ApiClient;
import dev.stationmaster.gateway.api.MessageEndpoints;
import dev.stationmaster.gateway.contract.DeleteMessages;
import dev.stationmaster.gateway.contract.MessagePlace;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Deletes single messages.
@Command(
        name = "delete",
        mixinStandardHelpOptions = true,
        description = "Permanently delete individual messages. The remaining messages keep their sequence numbers.")
final class DeleteCommand implements Callable<Integer> {
    private static final int NAMED_MAX = 10;

    @Mixin
    private final Remote remote = new Remote();

    @Parameters(index = "0", paramLabel = "STATION", converter = QueueArgument.class, description = "Station name.")
    private String station = "";

    @Parameters(
            index = "1..*",
            arity = "1..*",
            paramLabel = "PARTITION/SEQUENCE",
            converter = MessageWord.class,
            description = "Messages to delete, such as 2/12388.")
    private List<MessagePlace> messages = List.of();

    @Option(names = "--yes", description = "Confirm the deletion.")
    private boolean yes;

    @Option(names = "--dry-run", description = "Show what would be deleted, without deleting it.")
    private boolean dryRun;

    @Override
    public Integer call() {
        if (!yes && !dryRun) {
            remote.confirmation()
                    .require(
                            "Deleting " + TypedValues.formatCount(messages.size(), "message")
                                    + " from station " + StationName.queueLabel(station)
                                    + " cannot be undone.",
                            Confirmation.OR_PREVIEW);
        }
        try (ApiClient api = remote.connect()) {
            if (dryRun) {
                StationLookup.requireExists(api, station);
                for (MessagePlace message : messages) {
                    StationLookup.require(
                            api,
                            MessageEndpoints.GET.call(station, message.partition(), message.sequence()),
                            "SM-MESSAGE-UNKNOWN");
                }
                remote.report(
                        new DeleteMessages(messages),
                        "Would delete " + named(messages) + " from station " + StationName.queueLabel(station) + ".");
                return 0;
            }
            DeleteMessages.Done done = api.deleteMessages(station, messages);
            remote.report(done, text(done));
            return done.left().isEmpty() && done.gone().isEmpty() ? 0 : 1;
        }
    }

    private String text(DeleteMessages.Done done) {
        String text = "Deleted " + TypedValues.formatCount(done.deleted(), "message") + " from station "
                + StationName.queueLabel(station);
        if (!done.gone().isEmpty()) {
            text += "; not found: " + named(done.gone());
        }
        if (!done.left().isEmpty()) {
            text += "; not deleted because their partition is unavailable: " + named(done.left());
        }
        return text + ".";
    }

    static String named(List<MessagePlace> messages) {
        String names =
                messages.stream().limit(NAMED_MAX).map(MessagePlace::written).collect(Collectors.joining(", "));
        int more = messages.size() - NAMED_MAX;
        return more <= 0 ? names : names + " and " + more + " more";
    }
}
