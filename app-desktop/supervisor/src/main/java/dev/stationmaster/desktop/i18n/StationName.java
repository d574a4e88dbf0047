package dev.stationmaster.desktop.i18n;

import dev.stationmaster.engine.contract.QueueName;
import dev.stationmaster.gateway.contract.EventView;
import dev.stationmaster.gateway.contract.StationsView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Names of stations, and of the streams that stand beside them, as people read them.
public final class StationName {
    /// The labels of the AMQP queues of the one cluster that this process shows, by station. Replaced as a whole by the
    /// thread that reads them from the gateway; read by any.
    private static volatile Map<String, String> queueLabels = Map.of();

    /// The stations of all those queues. Replaced like the labels.
    private static volatile Set<String> queueStations = Set.of();

    /// The station of a queue, or the group of an MQTT session, whose own name is not a legal one.
    private static final Pattern HASHED = Pattern.compile("(?<![\\w.-])[\\w.-]+[.-][0-9a-f]{16,32}(?![\\w-])");

    /// Precedes the name of a group. Elsewhere, what looks like an MQTT share can be a station that ends in a UUID.
    private static final Pattern BEFORE_GROUP = Pattern.compile("(?i)\\b(groups?|consumer) '?([\\w.-]+, ){0,20}$");

    private StationName() {}

    /// Sets the AMQP queues whose stations are shown under the queues' names.
    public static void setQueues(List<QueueName> queues) {
        queueStations = queues.stream().map(QueueName::station).collect(Collectors.toUnmodifiableSet());
        queueLabels = queues.stream()
                .filter(queue -> !queue.label().equals(queue.station()))
                .collect(Collectors.toUnmodifiableMap(QueueName::station, QueueName::label, (first, _) -> first));
    }

    static boolean isQueue(String station) {
        return queueStations.contains(station);
    }

    /// The label of a station's AMQP queue; any other text unchanged.
    public static String queueLabel(String station) {
        return queueLabels.getOrDefault(station, station);
    }

    /// The station of the AMQP queue with this label.
    public static Optional<String> ofQueue(String label) {
        return queueLabels.entrySet().stream()
                .filter(queue -> queue.getValue().equals(label))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /// The text of an event, with the AMQP queue and the MQTT session that it is about under their labels.
    public static String textOf(EventView event) {
        String station = event.about().station();
        String group = event.about().group();
        String text = station == null ? event.text() : event.text().replace(station, queueLabel(station));
        return GroupLabel.inText(group == null ? text : text.replace(group, GroupLabel.of(group)));
    }

    /// A text of the gateway, with each hashed name of a known AMQP queue, MQTT client or share replaced by its label.
    public static String inText(String text) {
        return HASHED.matcher(text).replaceAll(match -> {
            String name = match.group();
            boolean isGroup =
                    BEFORE_GROUP.matcher(text).region(0, match.start()).find();
            return Matcher.quoteReplacement(GroupLabel.ofProducer(isGroup ? GroupLabel.of(name) : queueLabel(name)));
        });
    }

    public static String of(StationsView.Row row) {
        return row.queue() == null ? of(row.name()) : row.queue().label();
    }

    /// Whether a NATS client made it as a stream. Such a one is read, emptied and removed here, and written to
    /// there.
    public static boolean isStream(String name) {
        return StationsView.isStream(name);
    }

    /// A stream without the mark that tells it from a station, and an AMQP queue by its label.
    public static String of(String name) {
        return isStream(name) ? name.substring(name.indexOf(':') + 1) : queueLabel(name);
    }
}
