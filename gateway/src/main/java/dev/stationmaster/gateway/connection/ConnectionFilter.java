package dev.stationmaster.gateway.connection;

import dev.stationmaster.gateway.contract.ConnectionRoles;
import dev.stationmaster.gateway.watch.QueueDirectory;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// What a connection must match, in any case: words that occur anywhere, and terms such as `node:2` or
/// `member:"fraud 1"` that match a whole value. The terms about roles must all hold for one producer or member.
/// Immutable.
final class ConnectionFilter {
    private static final Pattern TOKEN =
            Pattern.compile("(node|station|group|member|producer):(?:\"([^\"]*)\"|(\\S*))|\\S+");

    private enum Field {
        NODE,
        STATION,
        GROUP,
        MEMBER,
        PRODUCER
    }

    private final List<String> words = new ArrayList<>();
    private final Map<Field, List<String>> terms = new EnumMap<>(Field.class);

    private final QueueDirectory queues;

    ConnectionFilter(String filter) {
        this(filter, QueueDirectory.NONE);
    }

    /// @param queues whose labels match like the names of their stations
    ConnectionFilter(String filter, QueueDirectory queues) {
        this.queues = queues;
        Matcher token = TOKEN.matcher(filter.toLowerCase(Locale.ROOT));
        while (token.find()) {
            if (token.group(1) == null) {
                words.add(token.group());
            } else {
                terms.computeIfAbsent(Field.valueOf(token.group(1).toUpperCase(Locale.ROOT)), _ -> new ArrayList<>())
                        .add(Objects.requireNonNullElse(token.group(2), token.group(3)));
            }
        }
    }

    boolean matches(int node, List<String> fields, ConnectionRoles roles) {
        return allows(Field.NODE, Integer.toString(node)) && matchesRole(roles) && matchesWords(fields, roles);
    }

    private boolean matchesWords(List<String> fields, ConnectionRoles roles) {
        if (words.isEmpty()) {
            return true;
        }
        List<String> all = new ArrayList<>(fields);
        roles.producers()
                .forEach(producer ->
                        all.addAll(List.of(producer.name(), producer.station(), queues.label(producer.station()))));
        roles.members()
                .forEach(member -> all.addAll(
                        List.of(member.name(), member.station(), queues.label(member.station()), member.group())));
        String text = String.join(" ", all).toLowerCase(Locale.ROOT);
        return words.stream().allMatch(text::contains);
    }

    private boolean matchesRole(ConnectionRoles roles) {
        return Stream.of(Field.STATION, Field.GROUP, Field.MEMBER, Field.PRODUCER)
                        .noneMatch(terms::containsKey)
                || roles.producers().stream().anyMatch(this::matchesProducer)
                || roles.members().stream().anyMatch(this::matchesMember);
    }

    private boolean matchesProducer(ConnectionRoles.Producer producer) {
        return !terms.containsKey(Field.GROUP)
                && !terms.containsKey(Field.MEMBER)
                && allowsStation(producer.station())
                && allows(Field.PRODUCER, producer.name());
    }

    /// A group reports the members that share a connection as one list, `a, b`.
    private boolean matchesMember(ConnectionRoles.Member member) {
        String name = ", " + member.name().toLowerCase(Locale.ROOT) + ", ";
        return !terms.containsKey(Field.PRODUCER)
                && allowsStation(member.station())
                && allows(Field.GROUP, member.group())
                && terms.getOrDefault(Field.MEMBER, List.of()).stream()
                        .allMatch(names -> (", " + names + ", ").contains(name));
    }

    private boolean allowsStation(String station) {
        return allows(Field.STATION, station) || allows(Field.STATION, queues.label(station));
    }

    private boolean allows(Field field, String value) {
        return terms.getOrDefault(field, List.of()).stream().allMatch(value.toLowerCase(Locale.ROOT)::equals);
    }
}
