package dev.stationmaster.desktop.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.action.Action;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.ParseResult;

/// What the console copies for the command line, taken apart by the real command line.
class ActionCommandTest {
    private static final Pattern WORD = Pattern.compile("'([^']*)'|\\S+");

    /// Shared, because building all subcommands costs far more than parsing.
    private static final CommandLine COMMAND_LINE =
            new CommandLine(new CommandLineMain()).setCaseInsensitiveEnumValuesAllowed(true);

    @ParameterizedTest
    @EnumSource
    void everyActionHasItsTextsAndACommandThatParses(Action action) {
        assertThat(action.text("", "1", "2")).isNotBlank();
        assertThat(action.text(".button")).isNotBlank();
        if (action.guard() == Action.Guard.CONFIRM || action.guard() == Action.Guard.TYPE_NAME) {
            assertThat(List.of(
                            action.text(".ask", "1", "2"), action.text(".text", 1, 2), action.text(".verb", "1", "2")))
                    .noneMatch(String::isBlank);
        }
        List<String> where = action.isLocal() ? List.of("--data", "/a folder") : List.of("--api", "http://far:9000");
        List<String> on = switch (action) {
            case CLUSTER_SCALE -> List.of("--nodes=1", "--shrink");
            case GROUP_RESET -> List.of("7", "8", "6", "--back=9", "--partition=2");
            case GROUP_DELIVERY, GROUP_ORDER_BY -> List.of("7", "8", "--order-by=customer");
            case KEY_EDIT, KEY_DELETE, KEY_PURGE -> List.of("7", "8", "--revision=9");
            case USER_ROLE -> List.of("7", "--read=8*");
            case STATION_EDIT -> List.of("7", "--retention=age=8d");
            case ORDER_CHECK -> List.of("--members=7", "--strict-order");
            case MESSAGES_EXPORT -> List.of("7", "--to=8.csv", "--only=1/2,3/4");
            case MESSAGES_REPLAY -> List.of("7", "--to-group=8", "--only=1/2,3/4");
            case LETTERS_MOVE_BACK -> List.of("7", "--failed-queue=8", "--reason=rejected");
            case MESSAGES_DELETE -> List.of("7", "2", "1/2", "3/4");
            case SCHEDULE_CANCEL, SCHEDULE_SEND -> List.of("7", "1/2");
            default -> List.of("7", "8");
        };
        assertThat(action.command(on, where)).doesNotContain("{");
        ParseResult parsed = parse(action.command(on, where));
        assertThat(parsed.errors()).isEmpty();
        while (parsed.hasSubcommand()) {
            parsed = parsed.subcommand();
        }
        assertThat(parsed.matchedOption(where.getFirst()).<Object>getValue()).hasToString(where.getLast());
    }

    @Test
    void wordsWithSpacesAndQuotesStayWhole() {
        assertThat(Action.STATION_REMOVE.command(List.of("it's"), List.of()))
                .isEqualTo("stationmaster station rm 'it'\\''s' --yes");
        assertThat(Action.LETTERS_DROP.command(List.of("13", "14"), List.of()))
                .isEqualTo("stationmaster dls drop 13 14 --yes");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-12.5", "--help", "--count=3", "--"})
    void aPayloadThatLooksLikeAnOptionStaysThePayload(String payload) {
        String line = Action.MESSAGE_SEND.command(List.of("fares", payload, "--template"), List.of("--user", "-ops"));
        ParseResult produce = parse(line).subcommand();
        assertThat(produce.matchedPositionals().stream().flatMap(operand -> operand.originalStringValues().stream()))
                .containsExactly("fares", payload);
        assertThat(line).contains("--template --user=-ops -- ");
    }

    @Test
    void groupNamesKeepTheirCaseAndMayBeginWithADash() {
        assertThat(Action.GROUP_RESET.command(List.of("-eu", "Audit", "--back=3", "--", "--start"), List.of()))
                .isEqualTo("stationmaster group reset --back=3 --station=-eu -- Audit --start");
    }

    private static ParseResult parse(String line) {
        List<String> words = new ArrayList<>();
        Matcher word = WORD.matcher(line);
        while (word.find()) {
            words.add(word.group(1) == null ? word.group() : word.group(1));
        }
        assertThat(words.removeFirst()).isEqualTo("stationmaster");
        return COMMAND_LINE.parseArgs(words.toArray(String[]::new));
    }
}
