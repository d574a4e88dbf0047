package dev.stationmaster.desktop.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.testing.Checkout;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/// Walks the command tree, so that a new command has the grammar of the others.
class GrammarTest {
    private static final CommandSpec PROGRAM = CommandLineMain.commandLine().getCommandSpec();
    private static final List<CommandSpec> COMMANDS =
            CliReference.leaves(PROGRAM).toList();

    /// Released with another name than the first of their [Aliases#VERBS].
    private static final Set<String> RELEASED_VERBS = Set.of(
            "dls show",
            "dls drop",
            "schema show",
            "schema add",
            "user add",
            "notify add",
            "hosts add",
            "hosts remove",
            "kv del",
            "object del");

    @Test
    void aVerbHasItsUsualNameAndAllItsSynonyms() {
        for (CommandSpec command : COMMANDS) {
            for (List<String> verbs : Aliases.VERBS) {
                if (command.parent() == PROGRAM || Collections.disjoint(verbs, command.names())) {
                    continue;
                }
                if (!RELEASED_VERBS.contains(name(command))) {
                    assertThat(command.names()).as(name(command)).contains(verbs.getFirst());
                }
                for (String verb : verbs) {
                    assertThat(resolve(command.parent().name() + " " + verb).split(" ", -1)[1])
                            .as("%s as %s", name(command), verb)
                            .isIn(command.names());
                }
            }
        }
    }

    @Test
    void anOptionHasItsShortFlagAndItsSynonyms() {
        for (CommandSpec command : COMMANDS) {
            Aliases.SHORT_FLAGS.forEach((flag, names) -> assertStandsFor(command, List.of(flag), names));
            if (!Set.of("produce", "recover").contains(name(command))) {
                Aliases.OPTIONS.forEach(names -> assertStandsFor(command, names, names));
            }
        }
    }

    private static void assertStandsFor(CommandSpec command, List<String> spellings, List<String> names) {
        List<OptionSpec> options = names.stream()
                .map(command::findOption)
                .filter(Objects::nonNull)
                .distinct()
                .toList();
        assertThat(options)
                .as("%s: options that %s may mean", name(command), spellings)
                .hasSizeLessThan(2);
        for (OptionSpec option : options) {
            for (String typed : spellings) {
                assertThat(resolve(name(command) + " " + typed)
                                .substring(name(command).length() + 1))
                        .as("%s %s", name(command), typed)
                        .isIn((Object[]) option.names());
            }
        }
    }

    @Test
    void aCommonOptionMayStandAnywhere() {
        for (CommandSpec command : COMMANDS) {
            for (OptionSpec option : command.options()) {
                if (CommandHelp.isCommon(option) && !option.usageHelp() && !option.versionHelp()) {
                    String given = option.longestName() + (option.arity().max() == 0 ? "" : " ls");
                    String expected = name(command) + " " + given;
                    assertThat(resolve(given + " " + name(command))).isEqualTo(expected);
                    assertThat(resolve(name(command).replaceFirst(" |$", " " + given + " ")))
                            .isEqualTo(expected);
                }
            }
        }
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void theLauncherScriptFindsTheCommandAfterEveryCommonOption() throws Exception {
        List<String> script = new ArrayList<>(List.of(
                "sh",
                "-c",
                ". \"$0\"; echo $program",
                Checkout.path("jpackage/launch.sh").toString()));
        Grammar.GLOBAL_OPTIONS.forEach(option -> script.addAll(List.of(option, "up", option + "=up")));
        script.addAll(Grammar.GLOBAL_FLAGS);
        script.addAll(List.of("gateway", "run"));

        Process shell = new ProcessBuilder(script).redirectErrorStream(true).start();

        assertThat(new String(shell.getInputStream().readAllBytes(), UTF_8)).isEqualTo("gateway\n");
    }

    @Test
    void everyCommandHasHelpAndIsSuggestedForATypo() {
        for (CommandSpec command : COMMANDS) {
            assertThat(resolve("help " + name(command))).isEqualTo(name(command) + " --help");
            assertThat(command.findOption("-h")).as(name(command)).isNotNull();
            assertThat(Suggestions.unknownSubcommand(command.parent(), List.of(command.name() + "x")))
                    .contains("Did you mean", "'" + command.name() + "'");
            for (OptionSpec option : command.options()) {
                if (!option.hidden()) {
                    assertThat(Suggestions.unknownOption(command, option.longestName() + "x"))
                            .contains("Did you mean", "'" + option.longestName() + "'");
                }
            }
        }
    }

    /// `hosts remove` changes only configuration files.
    @Test
    void aDeletionCanBeConfirmed() {
        assertThat(COMMANDS)
                .filteredOn(command -> command.name().matches("rm|del|delete|drop|purge|clear|remove"))
                .filteredOn(command -> command.findOption("--yes") == null)
                .extracting(GrammarTest::name)
                .containsExactly("hosts remove");
    }

    @Test
    void aGroupNeedsNoStation() {
        assertThat(COMMANDS)
                .filteredOn(command -> command.positionalParameters().stream()
                        .anyMatch(operand -> operand.paramLabel().equals("GROUP")))
                .isNotEmpty()
                .allSatisfy(command ->
                        assertThat(command.requiredArgs()).as(name(command)).noneMatch(ArgSpec::isOption));
    }

    /// [Passwords] finds them by their label.
    @Test
    void aPasswordCanComeFromStandardInput() {
        assertThat(COMMANDS.stream().flatMap(command -> command.options().stream()))
                .filteredOn(option -> option.longestName().endsWith("password")
                        && option.arity().max() > 0)
                .extracting(OptionSpec::paramLabel)
                .containsOnly("PASSWORD");
    }

    @Test
    void aFileCanBeAStandardStreamUnlessItIsConfiguration() {
        for (CommandSpec command : COMMANDS) {
            for (ArgSpec argument : command.args()) {
                String label = argument instanceof OptionSpec option ? option.longestName() : "";
                if (argument.paramLabel().equals("FILE") && !label.matches("--(config|definitions|tls-.*)")) {
                    assertThat(String.join(" ", argument.description()))
                            .as("%s %s", name(command), label)
                            .containsPattern("standard (input|output)");
                }
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            version                                  | --version
            help                                     | --help
            station help list                        | station ls --help
            stations --json                          | station ls --json
            groups show billing -s orders            | group info billing --station orders
            dlq rm 1 -y                              | dls drop 1 --yes
            --data d send s hi -n3 -H=a=b            | produce s hi --data d --count=3 --header=a=b
            tail s --from 1h --limit 2               | tail s --since 1h --count 2
            -u ada --password-stdin user list        | user ls --user ada --password=-
            produce help version                     | produce help version
            produce s --key -n -- -y                 | produce s --key -n -- -y
            dls resend 1 --set -s                    | dls resend 1 --set -s
            --password p run npm --password-stdin    | run --password p npm --password-stdin
            """)
    void namesAreRewrittenAndValuesAreNot(String typed, String declared) {
        assertThat(resolve(typed)).isEqualTo(declared);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            statoin ls                    | Unknown subcommand 'statoin'. Did you mean 'station'?
            help nosuch                   | Unknown subcommand 'nosuch'. To list the commands
            import x                      | Did you mean 'replay --file FILE' or
            create station x              | Did you mean 'station create'?
            station tail x                | Did you mean 'stationmaster tail'?
            export s --too f              | Unknown option '--too'. Did you mean '--to'?
            station rm s --force          | Did you mean '--yes'?
            tail --station s              | STATION is an argument
            produce s x --limit 5         | Unknown option '--limit'
            --api http://127.0.0.1:1 down | acts on this machine only
            """)
    void aNearMissFailsWithASuggestion(String typed, String message) {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream stream = new PrintStream(printed, true, UTF_8);

        assertThat(CommandLineMain.run(typed.split(" "), stream, stream)).isEqualTo(2);
        assertThat(printed.toString(UTF_8)).contains(message);
    }

    private static String resolve(String line) {
        return String.join(" ", Grammar.resolve(PROGRAM, Grammar.commandFirst(List.of(line.split(" ")))));
    }

    private static String name(CommandSpec command) {
        return command.qualifiedName().substring("stationmaster ".length());
    }
}
