package dev.stationmaster.desktop.i18n;

import static dev.stationmaster.desktop.i18n.Texts.t;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Names a consumer group by who is in it where the user did not choose its name: all AMQP consumers of a queue share
/// a group that is stored as `amqp`.
public final class ConsumersLabel {
    private static final String QUEUE_GROUP = "amqp";
    private static final Pattern MENTION = Pattern.compile("\\b(?:[Cc]onsumer )?[Gg]roup amqp(?![\\w-]|\\.\\w)");

    private ConsumersLabel() {}

    public static String of(String group) {
        return group.equals(QUEUE_GROUP) ? t("group.amqp") : GroupLabel.of(group);
    }

    public static String ofAll(List<String> groups) {
        return groups.stream().map(ConsumersLabel::of).collect(Collectors.joining(", "));
    }

    /// A text of the gateway, without that group's stored name and without hashed names.
    public static String inText(String text) {
        return MENTION.matcher(StationName.inText(text))
                .replaceAll(match ->
                        t(Character.isUpperCase(match.group().charAt(0)) ? "group.amqp.subject" : "group.amqp.object"));
    }
}
