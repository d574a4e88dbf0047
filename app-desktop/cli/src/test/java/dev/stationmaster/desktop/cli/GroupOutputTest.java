package dev.stationmaster.desktop.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.desktop.i18n.GroupAdvice;
import dev.stationmaster.desktop.i18n.GroupWords;
import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.engine.contract.QueueName;
import dev.stationmaster.gateway.contract.CatchUp;
import dev.stationmaster.gateway.contract.Diagnosis;
import dev.stationmaster.gateway.contract.Diagnosis.Kind;
import dev.stationmaster.gateway.contract.GroupLedger;
import dev.stationmaster.gateway.contract.GroupReset;
import dev.stationmaster.gateway.contract.GroupView;
import dev.stationmaster.gateway.contract.GroupsView;
import dev.stationmaster.gateway.contract.RemovalCounts;
import dev.stationmaster.gateway.contract.UnreadExpiry;
import dev.stationmaster.gateway.contract.UnreadRemovals;
import java.util.Collections;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class GroupOutputTest {
    private static final long NOW = 1_800_000_000_000L;

    @Test
    void theListHasTheTimeToCatchUpWithItsRange() {
        List<GroupsView.Row> rows = List.of(
                row(Kind.CATCHING_UP, -7, 40_000L, CatchUp.between(33_300, 50_000), false),
                row(Kind.CATCHING_UP, -7, 110_000L, CatchUp.between(92_000, 190_000), false),
                row(Kind.FALLING_BEHIND, 3, null, CatchUp.NOT_AT_THIS_RATE, false));

        List<String> lines = GroupOutput.list(new GroupsView(rows, 3, 0, 0, 0, 0, List.of()), NOW);

        assertThat(lines.get(1)).contains("falling 7/s", "≈ 40 s (33–50 s)", "catching up");
        assertThat(lines.get(2)).contains("≈ 110 s (92–190 s)");
        assertThat(lines.get(3)).contains("rising 3/s", "not at this rate", "falling behind");
    }

    @Test
    void aGroupWithALagAndNoMemberIsNotKeepingUp() {
        GroupsView.Row row = new GroupsView.Row(
                "orders",
                "billing",
                0,
                6,
                6,
                0,
                NOW - 44_000,
                0.0,
                null,
                null,
                null,
                0L,
                Diagnosis.of(Kind.KEEPS_UP),
                List.of());

        assertThat(GroupOutput.list(new GroupsView(List.of(row), 1, 6, 0, 0, 0, List.of()), NOW)
                        .get(1))
                .endsWith("no members");
        assertThat(info(GroupView.builder(row, new GroupView.Settings(30_000, 3, -1, false, null))
                        .build()))
                .contains("Status: no members")
                .doesNotContain("keeping up");
    }

    @Test
    void aGroupThatWaitsForItsDeadLettersIsNotToldToAddMembers() {
        Diagnosis diagnosis = Diagnosis.of(Kind.BEHIND).withBrokerCause(Diagnosis.DEAD_LETTER_BACKLOG);
        GroupsView.Row row = new GroupsView.Row(
                "orders", "billing", 1, 6, 6, 0, NOW - 44_000, 0.0, null, null, null, 0L, diagnosis, List.of());

        assertThat(info(GroupView.builder(row, new GroupView.Settings(30_000, 3, -1, false, null))
                        .build()))
                .contains("Status: waits for dead letters to be stored", "Check PostgreSQL", "stationmaster doctor")
                .doesNotContain("Add members");
    }

    @Test
    void roundingKeepsTheRangeWithinAFactorOfTwo() {
        for (long millis = 100; millis < 1_000_000_000; millis += millis / 50) {
            CatchUp range = CatchUp.between(millis * 4 / 5, millis * 4 / 3);
            String shown = GroupWords.catchUp(row(Kind.CATCHING_UP, -7, millis, range, false));
            Matcher ends = Pattern.compile("\\((.+)–(.+) \\w+\\)").matcher(shown);
            if (ends.find()) {
                assertThat(Double.parseDouble(ends.group(2)))
                        .as(shown)
                        .isLessThanOrEqualTo(2 * Double.parseDouble(ends.group(1)));
            }
        }
        assertThat(GroupWords.catchUp(row(Kind.CATCHING_UP, -7, 140_000L, CatchUp.between(116_000, 179_000), false)))
                .isEqualTo("≈ 2.3 min (1.9–3 min)");
    }

    @Test
    void anEmptyListWithASilentPartitionDoesNotClaimThatThereAreNoGroups() {
        assertThat(GroupOutput.list(new GroupsView(List.of(), 0, 0, 0, 0, 0, List.of("hello")), NOW))
                .containsExactly(
                        "Warning: no response from hello. Groups may be missing, and their lag may be higher.");
    }

    @Test
    void infoWarnsOfASilentPartitionAndShowsTheOthers() {
        GroupView view = new GroupView(
                row(Kind.UNKNOWN, 0, null, CatchUp.UNKNOWN, true),
                new GroupView.Settings(30_000, 3, -1, false, null),
                List.of(new GroupView.Partition(2, 1, 20, 20, 300, 0, 280, 0, null, null)),
                List.of(),
                List.of(),
                0,
                List.of(1));

        assertThat(GroupOutput.info(view, new Remote(), NOW).stream().map(line -> line.replaceAll(" +", " ")))
                .startsWith("Warning: no response from partition 1. Totals may be incomplete.")
                .contains("Status: partition not responding", "Lag: >=280, steady", "1 - - - - -", "2 20 20 300 0 280");
    }

    @Test
    void infoAccountsForRemovedMessagesAndShowsHowToKeepTheRest() {
        RemovalCounts removed = new RemovalCounts(598, 0, 0, 0, 0, 2, 0);
        GroupsView.Row row = row(Kind.NO_MEMBER, 0, null, CatchUp.NONE, false)
                .with(Diagnosis.of(Kind.NO_MEMBER)
                        .withExpiry(new UnreadExpiry(280, NOW + 720_000, "message_age_sec", 3600))
                        .withRemovals(new UnreadRemovals(removed, NOW - 5000, true)));
        GroupView view = GroupView.builder(row, new GroupView.Settings(30_000, 3, -1, false, null))
                .ledger(new GroupLedger(NOW, false, 911, 30, 276, 4, 1, removed, NOW - 5000, false))
                .build();

        assertThat(info(view))
                .contains(
                        "Status: 280 expire in 12 min; no members",
                        "Hint: 280 unread messages start to expire in 12 min. 600 messages were removed unread, most recently 5 s ago: 598 expired by age, 2 skipped by a reset.",
                        "Keep longer: stationmaster station edit orders --retention=age=7d",
                        "Ledger: Counting began ",
                        """
                         offered 911
                         = acknowledged 30
                         + waiting 276
                         + unacknowledged 4
                         + dead-lettered 1
                         + removed unread 600
                         expired by age 598
                         skipped by a reset 2
                        """);
    }

    @Test
    void anUnknownLedgerHasNoCounts() {
        GroupView view = GroupView.builder(
                        row(Kind.IDLE, 0, null, CatchUp.NONE, false),
                        new GroupView.Settings(30_000, 3, -1, false, null))
                .build();

        assertThat(info(view)).contains("Ledger: Not available").doesNotContain("offered", "Keep longer");
    }

    @Test
    void theConsumersOfAQueueHaveItsNameAndNoAckWait() {
        GroupsView.Row row = row("jobs-0123456789abcdef", "amqp");
        GroupsView groups = new GroupsView(List.of(row), 1, 0, 0, 0, 0, List.of());
        GroupView view = GroupView.builder(row, new GroupView.Settings(30_000, 3, -1, false, null))
                .build();
        assertThat(info(view)).contains("Group: amqp", "Ack wait: 30s", "Lag: 0\n");

        StationName.setQueues(List.of(new QueueName(row.station(), "/", "Jobs EU")));
        try {
            assertThat(GroupOutput.list(groups, NOW).get(1))
                    .startsWith("Jobs EU ")
                    .doesNotContain("amqp");
            assertThat(info(view))
                    .contains("Group: consumers of AMQP queue Jobs EU")
                    .doesNotContain("Ack wait");
            assertThat(GroupArgument.locate(groups, "Jobs EU", ""))
                    .isEqualTo(new GroupReset.Name(row.station(), "amqp"));
        } finally {
            StationName.setQueues(List.of());
        }
    }

    @Test
    void aStationIsInferredOnlyForAGroupThatIsKnownToBeUnique() {
        List<GroupsView.Row> rows = List.of(row("a", "billing"), row("a", "audit"), row("b", "audit"));
        GroupsView all = new GroupsView(rows, 3, 0, 0, 0, 0, List.of());

        assertThat(GroupArgument.locate(all, "billing", "")).isEqualTo(new GroupReset.Name("a", "billing"));
        assertThatThrownBy(() -> GroupArgument.locate(all, "audit", "")).hasMessageEndingWith("one of: a, b");
        assertThatThrownBy(() -> GroupArgument.locate(all, "biling", "")).hasMessageEndingWith("mean 'billing'?");
        assertThatThrownBy(() -> GroupArgument.locate(new GroupsView(rows, 3, 0, 0, 0, 0, List.of("c")), "billing", ""))
                .hasMessageContaining("incomplete");
    }

    @Test
    void pastConnectionsOfAMemberShareOneAlignedRow() {
        GroupView.Member gone =
                new GroupView.Member("stationmaster-cli", "java", 1, false, null, null, 0, null, 0, 0, null);
        GroupView view = new GroupView(
                row("orders", "billing"),
                new GroupView.Settings(30_000, 3, -1, false, null),
                List.of(),
                Collections.nCopies(5, gone),
                List.of(),
                0,
                List.of());

        List<String> lines = GroupOutput.info(view, new Remote(), NOW);

        assertThat(lines.getLast()).startsWith("stationmaster-cli (5 disconnected)");
        assertThat(lines.get(lines.size() - 2).indexOf("CLIENT"))
                .isEqualTo(lines.getLast().indexOf("java"));
    }

    private static GroupsView.Row row(String station, String group) {
        return new GroupsView.Row(
                station, group, 1, 0, 0, 0, null, 0.0, null, null, null, 0L, Diagnosis.of(Kind.IDLE), List.of());
    }

    private static String info(GroupView view) {
        return String.join("\n", GroupOutput.info(view, new Remote(), NOW)).replaceAll("[ \u00a0]+", " ");
    }

    @Test
    void everyWarningSuggestsAValidCommandAndNoneAPause() {
        for (Kind kind : Kind.values()) {
            List<String> arguments = GroupAdvice.command(row(kind, 0, null, CatchUp.NONE, false))
                    .map(GroupAdvice.Command::arguments)
                    .orElse(List.of());
            if (kind.needsSomebody()) {
                assertThat(arguments).as(kind.name()).isNotEmpty().doesNotContain("pause");
            }
            if (!arguments.isEmpty()) {
                Object command = switch (arguments.getFirst()) {
                    case "group" -> new GroupCommand();
                    case "peek" -> new PeekCommand();
                    case "tail" -> new TailCommand();
                    case "dls" -> new DeadLetterCommand();
                    default -> new StationCommand();
                };
                new CommandLine(command).parseArgs(arguments.stream().skip(1).toArray(String[]::new));
            }
        }
    }

    @Test
    void noSuggestedCommandConsumesSkipsOrDeletes() {
        assertThat(Kind.values())
                .extracting(kind -> GroupAdvice.command(row(kind, 0, null, CatchUp.NONE, false))
                        .map(command -> String.join(" ", command.subcommand()))
                        .orElse(""))
                .isSubsetOf("", "peek", "tail", "group info", "group resume", "station info", "dls ls");
    }

    private static GroupsView.Row row(Kind kind, double trend, Long caughtUpIn, CatchUp catchUp, boolean isPartial) {
        return new GroupsView.Row(
                "orders",
                "billing",
                1,
                280,
                280,
                0,
                NOW - 9000,
                trend,
                caughtUpIn,
                null,
                null,
                0L,
                Diagnosis.of(kind).at(2),
                List.of(),
                catchUp,
                isPartial);
    }
}
