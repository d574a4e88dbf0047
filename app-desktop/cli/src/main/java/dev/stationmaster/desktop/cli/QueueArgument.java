package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.cluster.ClusterException;
import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.desktop.link.ApiClient;
import dev.stationmaster.desktop.link.LinkException;
import dev.stationmaster.engine.contract.QueueName;
import dev.stationmaster.gateway.api.StationEndpoints;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/// As the `converter` of an option or parameter that names a station, lets it name an AMQP queue too.
final class QueueArgument implements ITypeConverter<String> {
    /// A queue with such a name has the station of that name, so no request is needed.
    private static final Pattern LOWER_CASE_NAME = Pattern.compile("[a-z0-9]([a-z0-9_.-]{0,126}[a-z0-9])?");

    private static final Pattern ANY_CASE_NAME = Pattern.compile("[A-Za-z0-9_.-]{1,128}");

    /// The cluster is not known until all arguments are parsed; see [#resolveAll].
    @Override
    public String convert(String value) {
        return value;
    }

    /// Replaces the names of queues and MQTT sessions by those of their stations and groups, before the command runs.
    static void resolveAll(ParseResult parsed) {
        ParseResult last = parsed;
        while (last.hasSubcommand()) {
            last = last.subcommand();
        }
        List<QueueName> resolved = new ArrayList<>();
        for (CommandSpec mixin : last.commandSpec().mixins().values()) {
            if (mixin.userObject() instanceof Remote remote) {
                for (ArgSpec argument : last.matchedArgs().stream().distinct().toList()) {
                    for (ITypeConverter<?> converter : argument.converters()) {
                        if (converter instanceof QueueArgument) {
                            replace(argument, name -> station(name, remote, resolved));
                        } else if (converter instanceof GroupArgument) {
                            replace(argument, name -> GroupArgument.group(name, remote));
                        }
                    }
                }
            }
        }
        StationName.setQueues(resolved);
    }

    /// For an operand that names a station only with some options.
    static String resolve(String name, Remote remote) {
        List<QueueName> resolved = new ArrayList<>();
        String station = station(name, remote, resolved);
        StationName.setQueues(resolved);
        return station;
    }

    private static void replace(ArgSpec argument, UnaryOperator<String> resolver) {
        Object value = argument.getValue();
        if (value instanceof List<?> names) {
            argument.setValue(
                    names.stream().map(name -> resolver.apply(name.toString())).collect(Collectors.toList()));
        } else if (value instanceof String name) {
            argument.setValue(resolver.apply(name));
        }
    }

    private static String station(String name, Remote remote, List<QueueName> resolved) {
        if (name.isEmpty()
                || name.equals(".")
                || StationName.isStream(name)
                || LOWER_CASE_NAME.matcher(name).matches()) {
            return name;
        }
        ApiClient connected;
        try {
            connected = remote.lookups();
        } catch (ClusterException _) {
            // The command reports this, after it has checked its other arguments.
            return name;
        }
        try (ApiClient api = connected) {
            List<QueueName> found = api.queueNames(name, "").queues();
            List<QueueName> exact =
                    found.stream().filter(queue -> queue.label().equals(name)).toList();
            List<QueueName> queues = exact.isEmpty() ? found : exact;
            if (queues.isEmpty()) {
                return name;
            }
            requireOneMeaning(api, name, queues);
            resolved.add(queues.getFirst());
            return queues.getFirst().station();
        }
    }

    /// Station names ignore case, so `Orders` may mean the station `orders` as well as the queue `Orders`.
    private static void requireOneMeaning(ApiClient api, String name, List<QueueName> queues) {
        List<String> meanings = new ArrayList<>();
        queues.forEach(queue -> meanings.add(queue.station() + " for queue " + queue.label()));
        String lowerCase = name.toLowerCase(Locale.ROOT);
        if (queues.stream().noneMatch(queue -> queue.station().equals(lowerCase)) && isStation(api, name)) {
            meanings.add(lowerCase + " for the station of that name");
        }
        if (meanings.size() > 1) {
            throw ClusterException.wrongUsage(
                    "The name '" + name + "' is ambiguous. Use " + String.join(", or ", meanings));
        }
    }

    private static boolean isStation(ApiClient api, String name) {
        if (!ANY_CASE_NAME.matcher(name).matches()) {
            return false;
        }
        try {
            api.execute(StationEndpoints.GET.call(name).query(StationEndpoints.HISTORY, 1));
            return true;
        } catch (LinkException failure) {
            if (failure.problem().unreachable()) {
                throw failure;
            }
            return false;
        }
    }

    /// Makes the text that a command prints next show queues and MQTT sessions under their names.
    static void loadLabels(ApiClient api, Remote remote) {
        if (!remote.json()) {
            StationName.setQueues(api.queueNames("", "").queues());
            GroupArgument.loadLabels(api);
        }
    }
}
