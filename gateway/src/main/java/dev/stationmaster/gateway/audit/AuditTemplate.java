package dev.stationmaster.gateway.audit;

import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.gateway.endpoint.AuditEvent;
import java.util.List;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Fills the templates of an [AuditEvent] with the fields of one request.
///
/// @param fields returns the values of a field, and none if the request lacks it
record AuditTemplate(AuditEvent event, Function<String, List<String>> fields) {
    private static final Pattern FIELD = Pattern.compile("\\{(#?)([A-Za-z_.]+)(?:\\?([^}]*))?}");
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
        if (field.group(3) != null) {
            List<String> values = fields.apply(name);
            boolean isSet = name.startsWith(AuditEvent.RESPONSE) ? !values.isEmpty() : values.contains("true");
            return isSet ? field.group(3) : "";
        }
        if (!field.group(1).isEmpty()) {
            return String.valueOf(fields.apply(name).size());
        }
        if (name.startsWith(AuditEvent.RESPONSE) && fields.apply(name).isEmpty()) {
            return "an unknown number of";
        }
        return name.equals(event.target()) ? target : truncate(String.join(", ", fields.apply(name)));
    }

    private static String truncate(String value) {
        return value.length() <= VALUE_LENGTH_MAX ? value : value.substring(0, VALUE_LENGTH_MAX) + "…";
    }
}
