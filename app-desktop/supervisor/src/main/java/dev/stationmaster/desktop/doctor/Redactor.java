package dev.stationmaster.desktop.doctor;

import dev.stationmaster.desktop.logs.LogLevel;
import dev.stationmaster.desktop.logs.LogRecord;
import dev.stationmaster.gateway.Json;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/// Removes secrets and message content from text that leaves the machine.
///
/// No process logs a payload on purpose, but parsers, JDBC and PostgreSQL quote their input in errors. Such quotes
/// cannot be delimited reliably, so a line is cut where one may begin. From the following lines, only stack frames and
/// class names are kept.
public final class Redactor {
    private static final String REMOVED = "[removed]";
    private static final Pattern SECRET_VARIABLE = Pattern.compile("(?i).*(PASS|SECRET|TOKEN|KEY|CREDENTIAL).*");

    /// Shorter values of environment variables are switches such as `true`.
    private static final int VARIABLE_LENGTH_MIN = 6;

    /// Their messages end with text from a client, a schema or a webhook, without quotes.
    private static final Set<String> LOGGERS_WITH_FOREIGN_TEXT = Set.of(
            "ActiveSchema",
            "AuditWriter",
            "Consume",
            "DeadLetterIntake",
            "DeadLetterWriter",
            "JobRun",
            "LeafSession",
            "NatsLink",
            "Outlet",
            "RejectionReport",
            "ResentAcks",
            "Session",
            "StoredCopies",
            "StreamRestorer",
            "Targets");

    private static final Pattern QUOTE = Pattern.compile(
            "(?<![\\p{L}\\d])(?<!Task )'(?![ :])|[\"{]|\\\\[nrx]|\\bDetail:|\\bBatch entry|(?<=Exception: |Error: )");
    private static final Pattern URL = Pattern.compile("([a-zA-Z][\\w+:]{0,30}://)(?:\\S*@)?([^\\s/?#]*)(\\S*)");
    private static final Pattern ASSIGNMENT = Pattern.compile(
            "(?i)((?:pass(?:word|wd)?|secret|token|key|authorization)\\w{0,20}=|(?:password|secret|token|authorization): |\\bBearer |--(?:password|token) ).*");
    private static final Pattern ENCODED =
            Pattern.compile("eyJ[\\w.-]{10,}|(?<![\\w+=])(?=[a-zA-Z_+=]*\\d)[\\w+=]{32,}");
    private static final Pattern FRAME =
            Pattern.compile("\\s+(at [\\w$./<>@-]+\\([\\w$.: ]*\\)|\\.\\.\\. \\d+ (more|common frames omitted))");
    private static final Pattern THROWABLE = Pattern.compile(
            "(\\s*(Caused by: |Suppressed: |Terminating due to )?([a-z]\\w*+\\.)++[\\w$]*(Exception|Error))(:.*)?");

    private final List<String> secrets;

    /// @param known the cluster's secrets
    /// @param environment the values of variables whose names suggest a secret are removed too
    public Redactor(Set<String> known, Map<String, String> environment) {
        Stream<String> variables = environment.entrySet().stream()
                .filter(variable -> SECRET_VARIABLE.matcher(variable.getKey()).matches()
                        && variable.getValue().length() >= VARIABLE_LENGTH_MIN)
                .map(Map.Entry::getValue);
        this.secrets = Stream.concat(known.stream(), variables)
                .filter(secret -> !secret.isEmpty())
                .sorted(Comparator.comparingInt(String::length).reversed())
                .toList();
    }

    /// The record as lines of a log file.
    String record(LogRecord record) {
        String message = record.message();
        if (record.logger().isEmpty() && !record.process().equals("postgres")) {
            // The JVM's own output, which includes its options.
            message = detail(message).orElse(REMOVED);
        } else {
            boolean isForeign = LOGGERS_WITH_FOREIGN_TEXT.contains(record.logger())
                    || (record.process().equals("postgres") && record.level() == LogLevel.ERROR);
            // PostgreSQL's details are a record of their own when a read ended before them.
            boolean isDetail = record.process().equals("postgres") && message.matches("(?s)(\\s|[A-Z]+: ).*");
            message = isDetail ? REMOVED : text(isForeign ? message.replaceFirst("(?s): .*", ": " + REMOVED) : message);
        }
        StringBuilder lines = new StringBuilder("%s %-5s %s%s\n"
                .formatted(
                        Instant.ofEpochMilli(record.atMillis()),
                        record.level().name(),
                        record.logger().isEmpty() ? "" : record.logger() + " - ",
                        message));
        record.details()
                .forEach(line ->
                        detail(line).ifPresent(kept -> lines.append(kept).append('\n')));
        return lines.toString();
    }

    private static Optional<String> detail(String line) {
        Matcher throwable = THROWABLE.matcher(line);
        return throwable.matches()
                ? Optional.of(throwable.group(1))
                : Optional.of(line).filter(FRAME.asMatchPredicate());
    }

    String text(String original) {
        String text = original;
        for (String secret : secrets) {
            text = text.replace(secret, REMOVED);
        }
        text = text.lines().findFirst().orElse("");
        Matcher quote = QUOTE.matcher(text);
        text = quote.find() ? text.substring(0, quote.start()) + REMOVED : text;
        text = URL.matcher(text).replaceAll(url -> url.group(3).length() <= 1 ? "$1$2$3" : "$1$2/" + REMOVED);
        text = ASSIGNMENT.matcher(text).replaceAll("$1" + REMOVED);
        return ENCODED.matcher(text).replaceAll(REMOVED).replaceAll("\\p{Cntrl}", " ");
    }

    /// A copy with every string redacted.
    JsonNode json(JsonNode node) {
        if (node.isObject()) {
            ObjectNode copy = Json.mapper().createObjectNode();
            node.properties().forEach(field -> copy.set(field.getKey(), json(field.getValue())));
            return copy;
        }
        if (node.isArray()) {
            ArrayNode copy = Json.mapper().createArrayNode();
            node.forEach(element -> copy.add(json(element)));
            return copy;
        }
        return node.isString() ? StringNode.valueOf(text(node.asString())) : node;
    }
}
