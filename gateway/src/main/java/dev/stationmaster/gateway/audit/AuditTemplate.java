package dev.stationmaster.gateway.audit;

import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.gateway.endpoint.AuditEvent;
import java.util.List;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Fills the templates of an [AuditEvent] with the fields of one request.
///
/// @param fields returns the values of a field, and none if the request lacks it
record AuditTemplate(AuditEvent event, Function<String, List<String>> fields) {
    private static final Pattern FIELD = Pattern.compile("\\{([#=]?)([A-Za-z_.,]+)(?:\\?([^}]*)|:([^}]*))?}");
    private static final String UNKNOWN_NUMBER = "an unknown number of";
    private static final int VALUES_MAX = 20;
    private static final int VALUE_LENGTH_MAX = 100;

    /// The entry for one target.
    record Filled(String action, String message, String target, String station) {}

    /// Empty for a dry run.
    List<Filled> fill() {
        if (!event.dryRunFlag().isEmpty() && fields.apply(event.dryRunFlag()).contains("true")) {
            return List.of();
        }
        List<String> targets = event.target().isEmpty() ? List.of() : fields.apply(event.target());
        return (targets.isEmpty() ? List.of("") : targets)
                .stream().map(target -> fill(truncate(target))).toList();
    }

    private Filled fill(String target) {
        return new Filled(
                fill(event.action(), target),
                fill(event.message(), target),
                target,
                event.isStationEvent() ? StationsReply.nameOf(target) : "");
    }

    private String fill(String template, String target) {
        return FIELD.matcher(template).replaceAll(field -> Matcher.quoteReplacement(value(field, target)));
    }

    private String value(MatchResult field, String target) {
        String name = field.group(2);
        if (field.group(1).equals("=")) {
            return settings(name);
        }
        List<String> values = fields.apply(name);
        if (field.group(1).equals("#")) {
            return String.valueOf(values.size());
        }
        String text = name.equals(event.target()) ? target : join(values);
        if (field.group(3) != null) {
            boolean isFlag = !field.group(3).contains("%s");
            return text.isEmpty() || (isFlag && text.equals("false"))
                    ? ""
                    : field.group(3).replace("%s", text);
        }
        String value = name.startsWith(AuditEvent.RESPONSE) && values.isEmpty() ? UNKNOWN_NUMBER : text;
        return field.group(4) == null ? value : value + " " + field.group(4) + (value.equals("1") ? "" : "s");
    }

    private String settings(String names) {
        String settings = Stream.of(names.split(","))
                .filter(name -> !fields.apply(name).isEmpty())
                .map(name -> name + "=" + join(fields.apply(name)))
                .collect(Collectors.joining("; "));
        return settings.isEmpty() ? "" : ": " + settings;
    }

    private static String join(List<String> values) {
        return values.stream().limit(VALUES_MAX).map(AuditTemplate::truncate).collect(Collectors.joining(", "))
                + (values.size() > VALUES_MAX ? " and " + (values.size() - VALUES_MAX) + " more" : "");
    }

    private static String truncate(String value) {
        return value.length() <= VALUE_LENGTH_MAX ? value : value.substring(0, VALUE_LENGTH_MAX) + "…";
    }
}
