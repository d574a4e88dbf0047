package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.link.ApiClient;
import dev.stationmaster.gateway.api.ScheduleEndpoints;
import dev.stationmaster.gateway.contract.MessagePlace;
import dev.stationmaster.gateway.contract.MessagesView;
import dev.stationmaster.gateway.contract.SchedulesView;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Lists, shows, sends and cancels pending schedules.
@Command(
        name = "schedule",
        mixinStandardHelpOptions = true,
        description = "Manage scheduled messages. To create one, use produce with --delay, --at, --every or --cron.")
final class ScheduleCommand extends CommandGroup {
    private static final String ROW = "%-14s %-19s  %-19s %9s  %s";

    /// The operands that name a schedule.
    static final class ScheduleOperands {
        @Parameters(index = "0", paramLabel = "STATION", converter = QueueArgument.class, description = "Station name.")
        private String station = "";

        @Parameters(
                index = "1",
                paramLabel = "PARTITION/SEQUENCE",
                converter = MessageWord.class,
                description = "ID of the schedule, such as 2/12388.")
        private MessagePlace place = new MessagePlace(0, 0);
    }

    @Command(
            name = "ls",
            mixinStandardHelpOptions = true,
            description = "List the pending schedules of a station by their next time.")
    int list(
            @Mixin Remote remote,
            @Parameters(paramLabel = "STATION", converter = QueueArgument.class, description = "Station name.")
                    String station,
            @Option(
                            names = "--offset",
                            paramLabel = "N",
                            defaultValue = "0",
                            description = "Number of schedules to skip, below 10000 (default: 0).")
                    int offset,
            @Option(
                            names = "--limit",
                            paramLabel = "N",
                            defaultValue = "100",
                            description = "Maximum number of schedules, 1 to 200 (default: 100).")
                    int limit,
            @Option(names = "--payloads", description = "Show the start of each payload below its schedule.")
                    boolean payloads) {
        TypedValues.requireRange("--offset", offset, 0, SchedulesView.DEPTH_MAX - 1);
        TypedValues.requireRange("--limit", limit, 1, SchedulesView.LIMIT_MAX);
        try (ApiClient api = remote.connect()) {
            SchedulesView view = api.send(ScheduleEndpoints.LIST
                    .call(station)
                    .query(ScheduleEndpoints.OFFSET, offset)
                    .query(ScheduleEndpoints.LIMIT, limit));
            remote.report(view, lines(view, offset, payloads));
        }
        return 0;
    }

    @Command(
            name = "get",
            aliases = "info",
            mixinStandardHelpOptions = true,
            description = "Print the payload of a pending schedule; with --json, also its headers.")
    int get(@Mixin Remote remote, @Mixin ScheduleOperands operands) {
        try (ApiClient api = remote.connect()) {
            MessagesView.Message message = api.send(ScheduleEndpoints.GET.call(
                    operands.station, operands.place.partition(), operands.place.sequence()));
            if (remote.json()) {
                Output.stdout().printJson(message);
            } else {
                Output.stdout().printPayloads(List.of(Base64.getDecoder().decode(message.payload())));
            }
        }
        return 0;
    }

    @Command(
            name = "send",
            mixinStandardHelpOptions = true,
            description = {
                "Publish the message of a pending schedule now.",
                "A delayed message is not published again at its time. A repeating schedule publishes an extra message and keeps its next time."
            })
    int send(@Mixin Remote remote, @Mixin ScheduleOperands operands) {
        try (ApiClient api = remote.connect()) {
            SchedulesView.Sent sent = api.send(ScheduleEndpoints.SEND.call(
                    operands.station, operands.place.partition(), operands.place.sequence()));
            remote.report(
                    sent,
                    "Published message " + new MessagePlace(sent.partition(), sent.sequence()).written() + ". Schedule "
                            + operands.place.written() + (sent.isPending() ? " keeps its next time." : " has ended."));
        }
        return 0;
    }

    @Command(
            name = "cancel",
            aliases = "rm",
            mixinStandardHelpOptions = true,
            description = "Cancel a pending schedule. Messages that it has already published stay.")
    int cancel(
            @Mixin Remote remote,
            @Mixin ScheduleOperands operands,
            @Option(names = "--yes", description = "Confirm the cancellation.") boolean yes) {
        String schedule = "schedule " + operands.place.written() + " of station " + operands.station;
        if (!yes) {
            remote.confirmation().require("Canceling " + schedule + " cannot be undone.");
        }
        try (ApiClient api = remote.connect()) {
            remote.report(
                    api.send(ScheduleEndpoints.CANCEL.call(
                            operands.station, operands.place.partition(), operands.place.sequence())),
                    "Canceled " + schedule + ".");
        }
        return 0;
    }

    static List<String> lines(SchedulesView view, int offset, boolean payloads) {
        List<String> lines = new ArrayList<>();
        if (!view.schedules().isEmpty()) {
            lines.add(ROW.formatted("ID", "NEXT", "CREATED", "BYTES", "SCHEDULE"));
        } else if (view.total() == 0 && view.missing().isEmpty()) {
            lines.add("No pending schedules.");
        }
        for (SchedulesView.Schedule schedule : view.schedules()) {
            lines.add(row(schedule));
            if (payloads) {
                lines.add("  "
                        + schedule.preview()
                                .map(text -> text.replaceAll("\\s+", " "))
                                .orElse("(use 'schedule get')"));
            }
        }
        view.schedules().stream()
                .filter(schedule -> !schedule.holdReason().isEmpty())
                .forEach(schedule ->
                        lines.add("Schedule " + schedule.place().written() + " is held: " + schedule.holdReason()));
        if (view.schedules().size() < view.total()) {
            lines.add(String.format(
                    Locale.ROOT,
                    "Showing %,d of %s%,d schedules from offset %d. Use --offset and --limit to see others.",
                    view.schedules().size(),
                    view.missing().isEmpty() ? "" : "at least ",
                    view.total(),
                    offset));
        }
        view.missing()
                .forEach(partition ->
                        lines.add("Partition " + partition + " did not respond; its schedules are unknown."));
        return lines;
    }

    private static String row(SchedulesView.Schedule schedule) {
        Long next = schedule.nextMillis();
        String time = next == null ? "-" : TypedValues.formatTime(next);
        return ROW.formatted(
                schedule.place().written(),
                schedule.holdReason().isEmpty() ? time : "held",
                TypedValues.formatTime(schedule.createdMillis()),
                schedule.payloadBytes(),
                schedule.describe()
                        + (schedule.target().isEmpty() ? "" : " to " + schedule.target())
                        + (schedule.topic().isEmpty() ? "" : " to topic " + schedule.topic()));
    }
}
