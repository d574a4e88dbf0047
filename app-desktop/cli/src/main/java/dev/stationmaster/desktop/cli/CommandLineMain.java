package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.cluster.ClusterException;
import dev.stationmaster.desktop.link.LinkException;
import dev.stationmaster.engine.input.InvalidInputException;
import dev.stationmaster.gateway.Refusal;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExecutionException;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.RunLast;
import picocli.CommandLine.UnmatchedArgumentException;
import tools.jackson.databind.json.JsonMapper;

/// `stationmaster` with words: parses them, runs one command, turns every failure into one clear line and an exit
/// code.
@Command(
        name = CommandLineMain.NAME,
        mixinStandardHelpOptions = true,
        versionProvider = Version.class,
        description =
                "A message broker with durable, replicated stations. Run without arguments to open the console, or with only --data DIR or --api URL to open it on that cluster.",
        subcommands = {
            UpCommand.class,
            DownCommand.class,
            RunCommand.class,
            KeepCommand.class,
            RestartCommand.class,
            ScaleCommand.class,
            RebalanceCommand.class,
            MovesCommand.class,
            RecoverCommand.class,
            DatabaseCommand.class,
            StatusCommand.class,
            MapCommand.class,
            DismissCommand.class,
            LogsCommand.class,
            DoctorCommand.class,
            DiagnosticsCommand.class,
            NodeCommand.class,
            GatewayCommand.class,
            HostsCommand.class,
            BrokerCommand.class,
            StationCommand.class,
            GroupCommand.class,
            DeadLetterCommand.class,
            JobCommand.class,
            SchemaCommand.class,
            KeyValueCommand.class,
            ObjectCommand.class,
            NotifyCommand.class,
            UserCommand.class,
            ConnectionCommand.class,
            SessionCommand.class,
            ExchangeCommand.class,
            TopicCommand.class,
            AuditCommand.class,
            OpenCommand.class,
            ProduceCommand.class,
            ScheduleCommand.class,
            ConsumeCommand.class,
            PeekCommand.class,
            SearchCommand.class,
            FollowCommand.class,
            TraceCommand.class,
            OrderingCommand.class,
            ServiceCommand.class,
            SnippetCommand.class,
            TailCommand.class,
            ExportCommand.class,
            ReplayCommand.class,
            BackupCommand.class,
            RestoreCommand.class,
            DefinitionsCommand.class,
            DeleteCommand.class,
            BenchCommand.class,
            DrillCommand.class,
            SampleCommand.class,
            CheckCommand.class
        })
public final class CommandLineMain extends CommandGroup {
    static final String NAME = "stationmaster";

    static final JsonMapper JSON = JsonMapper.builder().build();

    /// Words of the contract that are not built yet.
    private static final List<String> PLANNED = List.of("scenario");

    /// @return the exit code
    public static int run(String[] words, PrintStream out, PrintStream err) {
        boolean json = wantsJson(words);
        String word = String.join(" ", Arrays.asList(words).subList(0, Math.min(2, words.length)));
        if (PLANNED.stream().anyMatch(planned -> word.equals(planned) || word.startsWith(planned + " "))) {
            return fail(
                    ClusterException.failed(
                            "SM-NOT-THERE-YET", "Command '" + word + "' is not available in this release"),
                    json,
                    out,
                    err);
        }
        if (Arrays.stream(words).anyMatch(CommandLineMain::isDamaged)) {
            return fail(unknownLetters(), json, out, err);
        }
        Optional<StatusCommand> status = StatusCommand.tryParse(List.of(words));
        if (status.isPresent()) {
            try {
                return status.get().call();
            } catch (InterruptedException | RuntimeException cause) {
                return failed(cause, json, out, err);
            }
        }
        CommandLine line = commandLineFor(words);
        line.setOut(new PrintWriter(out, true, out.charset()));
        line.setErr(new PrintWriter(err, true, err.charset()));

        line.setParameterExceptionHandler((cause, arguments) -> wrongUsage(cause, json, out, err));
        line.setExecutionExceptionHandler((cause, command, result) -> failed(cause, json, out, err));
        line.setExecutionStrategy(CommandLineMain::execute);
        return line.execute(words);
    }

    private static int execute(ParseResult parsed) {
        for (ParseResult level = parsed; level != null; level = level.subcommand()) {
            if (level.isUsageHelpRequested()) {
                CommandHelp.install(level.commandSpec().commandLine());
            }
        }
        Integer helpExitCode = CommandLine.executeHelpRequest(parsed);
        if (helpExitCode != null) {
            return helpExitCode;
        }
        try {
            QueueArgument.resolveAll(parsed);
        } catch (ClusterException | LinkException cause) {
            throw new ExecutionException(parsed.commandSpec().commandLine(), "Failed to resolve a queue name", cause);
        }
        return new RunLast().execute(parsed);
    }

    /// All commands, configured for parsing.
    static CommandLine commandLine() {
        CommandLine line = configure(new CommandLine(new CommandLineMain()));
        CommandHelp.install(line);
        return line;
    }

    /// Only the command that the first argument names, if any. Picocli builds the options of every subcommand up
    /// front, which takes longer than most commands run.
    private static CommandLine commandLineFor(String[] arguments) {
        if (arguments.length == 1 && List.of("--help", "-h").contains(arguments[0])) {
            Command root = CommandLineMain.class.getAnnotation(Command.class);
            CommandSpec overview = summary(root).mixinStandardHelpOptions(true);
            for (Class<?> command : root.subcommands()) {
                CommandSpec summary = summary(command.getAnnotation(Command.class));
                overview.addSubcommand(summary.name(), summary);
            }
            return configure(new CommandLine(overview));
        }
        Class<?> command = arguments.length == 0 ? null : subcommand(arguments[0]);
        return command == null
                ? commandLine()
                : configure(new CommandLine(CommandSpec.create().name(NAME)).addSubcommand(command));
    }

    /// Reading this class's annotation loads every subcommand, so the most frequent ones are found without it.
    private static @Nullable Class<?> subcommand(String name) {
        return switch (name) {
            case "up" -> UpCommand.class;
            case "down" -> DownCommand.class;
            case "run" -> RunCommand.class;
            case "status" -> StatusCommand.class;
            case "produce" -> ProduceCommand.class;
            default -> declaredSubcommand(name);
        };
    }

    private static @Nullable Class<?> declaredSubcommand(String name) {
        Command root = CommandLineMain.class.getAnnotation(Command.class);
        for (Class<?> command : root.subcommands()) {
            if (command.getAnnotation(Command.class).name().equals(name)) {
                return command;
            }
        }
        return null;
    }

    /// What the list of commands shows of a command.
    private static CommandSpec summary(Command command) {
        CommandSpec spec = CommandSpec.create().name(command.name()).aliases(command.aliases());
        spec.usageMessage().description(command.description()).hidden(command.hidden());
        return spec;
    }

    private static CommandLine configure(CommandLine line) {
        return line.setExpandAtFiles(false)
                .setPosixClusteredShortOptionsAllowed(false)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .registerConverter(Path.class, new PathWord());
    }

    /// What a program reads on stdout instead of an answer.
    record ErrorLine(String event, String code, String message) {}

    /// One line for a person on stderr, or one of JSON on stdout.
    static int fail(ClusterException cause, boolean json, PrintStream out, PrintStream err) {
        if (json) {
            new Output(out, false).printJson(new ErrorLine("error", cause.code(), cause.text()));
        } else {
            new Output(err, false).printNotice(cause.text());
        }
        out.flush();
        return cause.exitCode();
    }

    /// Java puts this sign where the locale knows no letter for what was typed.
    private static boolean isDamaged(String word) {
        return word.indexOf('\uFFFD') >= 0;
    }

    private static ClusterException unknownLetters() {
        return ClusterException.failed(
                "SM-LOCALE",
                "An argument is not valid in the locale's encoding (" + System.getProperty("sun.jnu.encoding")
                        + "). Use UTF-8 text and a UTF-8 locale, such as LC_ALL=C.UTF-8");
    }

    private static int failed(Exception cause, boolean json, PrintStream out, PrintStream err) {
        if (cause instanceof ClusterException known) {
            return fail(known, json, out, err);
        }
        if (cause instanceof LinkException link) {
            return fail(
                    ClusterException.failed(
                            link.problem().code(), link.problem().message()),
                    json,
                    out,
                    err);
        }
        if (cause instanceof Refusal refusal) {
            return fail(ClusterException.failed(refusal.code(), refusal.text()), json, out, err);
        }
        if (cause instanceof InvalidInputException invalid) {
            return fail(
                    ClusterException.failed("SM-REQUEST-INVALID", String.valueOf(invalid.getMessage())),
                    json,
                    out,
                    err);
        }
        if (cause instanceof InvalidPathException path && isDamaged(path.getInput())) {
            return fail(unknownLetters(), json, out, err);
        }
        org.slf4j.LoggerFactory.getLogger(CommandLineMain.class).debug("Command failed", cause);
        String message = cause.getMessage() == null ? cause.getClass().getSimpleName() : cause.getMessage();
        return fail(ClusterException.failed("SM-FAILED", message), json, out, err);
    }

    private static int wrongUsage(ParameterException cause, boolean json, PrintStream out, PrintStream err) {
        fail(ClusterException.wrongUsage(usageMessage(cause)), json, out, err);
        if (!json) {
            err.println("Run '" + cause.getCommandLine().getCommandSpec().qualifiedName() + " --help' for usage.");
        }
        return ExitCode.USAGE;
    }

    private static String usageMessage(ParameterException cause) {
        if (cause instanceof UnmatchedArgumentException unmatched
                && !unmatched.isUnknownOption()
                && !unmatched.getUnmatched().isEmpty()) {
            String argument = unmatched.getUnmatched().getFirst();
            return cause.getCommandLine().getSubcommands().isEmpty()
                    ? "Unexpected argument '" + argument + "'"
                    : "Unknown subcommand '" + argument + "'. " + expected(cause.getCommandLine());
        }
        Throwable reason = cause.getCause() instanceof ClusterException known ? known : cause;
        return String.valueOf(reason.getMessage()).replaceFirst("^Error: ", "");
    }

    /// Whether `--json` is among the options, which end at `--`. `up --temporary` implies it, and the output of `run`
    /// is its command's.
    public static boolean wantsJson(String[] arguments) {
        String command = arguments.length == 0 ? "" : arguments[0];
        return !command.equals("run")
                && Arrays.stream(arguments)
                        .takeWhile(argument -> !argument.equals("--"))
                        .anyMatch(argument ->
                                argument.equals("--json") || (command.equals("up") && argument.equals("--temporary")));
    }
}
