package dev.stationmaster.gateway.group;

import dev.stationmaster.engine.contract.ConsumerDetails;
import dev.stationmaster.gateway.contract.GroupView;
import dev.stationmaster.metadata.Client;
import dev.stationmaster.metadata.ConsumerMember;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Puts together who reads a group: what the database knows of its members, and what the leaders of the
/// partitions see of their connections. Used by one thread.
final class Readers {
    /// A pull client without a row in the database counts as disconnected after this much silence. A push client is
    /// silent whenever there are no messages.
    private static final long SILENCE_MILLIS = 35_000;

    private final Map<String, List<Client>> rows = new LinkedHashMap<>();

    /// By connection: id of the SDK, or node and number.
    private final Map<String, ConsumerDetails.Reader> readers = new LinkedHashMap<>();

    Readers(List<ConsumerMember> members) {
        members.forEach(member -> rows.computeIfAbsent(member.client().connectionId(), _ -> new ArrayList<>())
                .add(member.client()));
    }

    void add(ConsumerDetails.Reader reader) {
        readers.merge(key(reader), reader, Readers::sum);
    }

    private static String key(ConsumerDetails.Reader reader) {
        return reader.connection().isEmpty() ? reader.node() + "/" + reader.client() : reader.connection();
    }

    /// The same connection at the leaders of two partitions.
    private static ConsumerDetails.Reader sum(ConsumerDetails.Reader one, ConsumerDetails.Reader other) {
        return new ConsumerDetails.Reader(
                one.node(),
                one.client(),
                one.connection(),
                one.name(),
                one.lang(),
                one.inHand() + other.inHand(),
                one.delivered() + other.delivered(),
                one.acked() + other.acked(),
                either(one.lastPullMillis(), other.lastPullMillis(), Math::max),
                either(one.lastAckMillis(), other.lastAckMillis(), Math::max),
                either(one.ackMillis(), other.ackMillis(), Math::max));
    }

    private static <T> @Nullable T either(@Nullable T one, @Nullable T other, BinaryOperator<T> both) {
        return one == null ? other : other == null ? one : both.apply(one, other);
    }

    /// The members on a connection, or what its client calls itself.
    String nameOf(ConsumerDetails.Reader reader) {
        List<Client> clients = rows.getOrDefault(key(reader), List.of());
        return clients.isEmpty() && reader.connection().isEmpty() ? reader.name() : names(clients);
    }

    private static String names(List<Client> clients) {
        return clients.stream().map(Client::name).collect(Collectors.toCollection(TreeSet::new)).stream()
                .collect(Collectors.joining(", "));
    }

    /// Connected ones first, in the order of their names.
    List<GroupView.Member> members(long nowMillis) {
        List<GroupView.Member> members = new ArrayList<>();
        rows.forEach((connection, clients) -> members.add(member(clients, readers.get(connection))));
        readers.forEach((key, reader) -> {
            if (!rows.containsKey(key)) {
                members.add(member(reader, nowMillis));
            }
        });
        members.sort((one, other) ->
                one.active() == other.active() ? one.names().compareTo(other.names()) : one.active() ? -1 : 1);
        return members;
    }

    private static GroupView.Member member(List<Client> clients, ConsumerDetails.@Nullable Reader reader) {
        Client newest = clients.getFirst();
        return new GroupView.Member(
                names(clients),
                newest.sdk(),
                newest.node(),
                clients.stream().anyMatch(Client::active),
                reader == null ? null : reader.lastPullMillis(),
                reader == null ? null : reader.lastAckMillis(),
                reader == null ? 0 : reader.inHand(),
                reader == null ? null : reader.ackMillis(),
                reader == null ? 0 : reader.delivered(),
                newest.updatedAt().toEpochMilli());
    }

    /// A client that is no member by name, such as one that speaks NATS.
    private static GroupView.Member member(ConsumerDetails.Reader reader, long nowMillis) {
        long seen = Math.max(
                Objects.requireNonNullElse(reader.lastPullMillis(), 0L),
                Objects.requireNonNullElse(reader.lastAckMillis(), 0L));
        return new GroupView.Member(
                reader.name(),
                reader.lang(),
                reader.node(),
                reader.lastPullMillis() == null || nowMillis - seen < SILENCE_MILLIS,
                reader.lastPullMillis(),
                reader.lastAckMillis(),
                reader.inHand(),
                reader.ackMillis(),
                reader.delivered(),
                seen);
    }
}
