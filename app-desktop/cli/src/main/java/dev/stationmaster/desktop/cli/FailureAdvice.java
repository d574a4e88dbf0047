package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.link.ApiClient;
import dev.stationmaster.desktop.link.LinkException;
import dev.stationmaster.desktop.task.Problem;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/// Adds to a cluster's refusal what only the arguments of the command can explain.
final class FailureAdvice {

    private FailureAdvice() {}

    /// Returns the failure itself if there is nothing to add.
    static Exception add(Exception failure, ParseResult parsed) {
        ParseResult command = parsed.asCommandLineList().getLast().getParseResult();
        for (CommandSpec mixin : command.commandSpec().mixins().values()) {
            if (failure instanceof LinkException refusal && mixin.userObject() instanceof Remote remote) {
                Problem problem = refusal.problem();
                String advice = switch (problem.code()) {
                    case "SM-LOGIN" -> problem.message().endsWith("(HTTP 401)") ? ". " + login(command, remote) : "";
                    case "SM-STATION-UNKNOWN" -> station(command, remote, problem.message());
                    default -> "";
                };
                return advice.isEmpty() ? failure : LinkException.refused(problem.code(), problem.message() + advice);
            }
        }
        return failure;
    }

    private static String login(ParseResult command, Remote remote) {
        OptionSpec newPassword = command.commandSpec().findOption("--new-password");
        boolean mayMeanNewPassword = newPassword != null
                && newPassword.getValue() == null
                && remote.user().isEmpty()
                && !remote.password().isEmpty();
        return mayMeanNewPassword
                ? "--password is for your own login; to set the user's password, use --new-password"
                : remote.loginAdvice();
    }

    private static String station(ParseResult command, Remote remote, String message) {
        List<String> words = List.of(message.split(" ", -1));
        return command.matchedArgs().stream()
                .flatMap(argument -> argument.originalStringValues().stream())
                .filter(words::contains)
                .findFirst()
                .map(name -> {
                    try (ApiClient api = remote.connect()) {
                        return Suggestions.didYouMean(StationLookup.similar(api, name));
                    }
                })
                .orElse("");
    }
}
