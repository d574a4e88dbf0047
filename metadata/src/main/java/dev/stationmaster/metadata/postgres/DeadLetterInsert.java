package dev.stationmaster.metadata.postgres;

import dev.stationmaster.metadata.DeadLetter;
import dev.stationmaster.metadata.DeadLetterStore;
import dev.stationmaster.metadata.NewDeadLetter;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.argument.Argument;

/// Writes many dead letters with one statement. Each statement leaves a change of the counts, which every list adds up.
final class DeadLetterInsert {
    /// The payloads of a statement are copied once more on their way.
    private static final int PAYLOAD_BYTES_MAX = 1 << 20;

    /// A message that has a row already keeps it, and the deliveries of both: each once, of each group the last ones.
    /// A further failure counts as later than the last resend, whose time is of another clock.
    /// Ids are drawn beforehand, since nothing else tells two refusals of a schema apart.
    private static final String INSERT = """
            with told as (
                select nextval('dead_letters_id_seq') as id, * from unnest(:stations, cast(:partitions as integer[]),
                    cast(:streams as bigint[]), cast(:sequences as bigint[]), :kinds, :groups, :reasons,
                    cast(:deliveries as integer[]), :producers, cast(:headers as json[]), :payloads, :pieces,
                    cast(:sentAts as timestamptz[]), cast(:ats as timestamptz[]), cast(:trails as jsonb[]))
                with ordinality as told (station, partition, stream_id, sequence, kind, group_name, reason, deliveries,
                    producer, headers, payload, pieces, sent_at, at, trail, place)),
            letter as (
                insert into dead_letters (id, station, partition, stream_id, sequence, kind, reason, deliveries,
                    producer, headers, payload, sent_at, first_at, last_at, trail) overriding system value
                select id, station, partition, stream_id, sequence, kind, reason, deliveries,
                    producer, headers, payload, sent_at, at, at, trail from told
                on conflict (stream_id, sequence) where kind = 'poison' and dropped_at is null do update set
                    reason = case when excluded.reason in ('', :noReason) and dead_letters.reason <> ''
                        then dead_letters.reason else excluded.reason end,
                    deliveries = greatest(dead_letters.deliveries, excluded.deliveries),
                    last_at = case when excluded.last_at <= dead_letters.last_at then dead_letters.last_at
                        else greatest(excluded.last_at, dead_letters.resent_at + interval '1 microsecond') end,
                    trail = (select coalesce(jsonb_agg(delivery order by at), '[]') from (
                        select delivery, (delivery ->> 'at')::bigint as at, row_number() over (
                            partition by delivery ->> 'group' order by (delivery ->> 'at')::bigint desc) as back
                        from (select jsonb_array_elements(dead_letters.trail)
                            union select jsonb_array_elements(excluded.trail)) as known (delivery)) as numbered
                        where back <= :trailMax)
                returning id, station, stream_id, sequence, kind, reason, payload, last_at),
            stored as (
                select l.id, l.station, l.last_at, t.group_name, t.place,
                    case when l.payload = t.payload and l.reason = t.reason then t.pieces else '\\xff' end as pieces
                from letter l join told t using (stream_id, sequence, kind) where kind = 'poison' or l.id = t.id),
            searched as (
                insert into dead_letter_pieces select id, last_at, pieces from stored
                on conflict (id) do update set last_at = excluded.last_at, pieces = excluded.pieces),
            failed as (
                insert into dead_letter_groups (dead_letter_id, group_name, station)
                select id, group_name, station from stored where group_name <> '' on conflict do nothing)
            select id from stored order by place""";

    private record Message(long streamId, long sequence) {}

    private final List<NewDeadLetter> letters = new ArrayList<>();
    private final Set<Message> messages = new HashSet<>();
    private long payloadBytes;

    private DeadLetterInsert() {}

    /// @return the ids of the rows, in the order of the letters
    static List<Long> all(Handle handle, List<NewDeadLetter> letters) {
        List<Long> ids = new ArrayList<>();
        int next = 0;
        while (next < letters.size()) {
            DeadLetterInsert insert = new DeadLetterInsert();
            while (next < letters.size() && insert.takes(letters.get(next))) {
                next++;
            }
            ids.addAll(insert.run(handle));
        }
        return ids;
    }

    /// One statement cannot write a row twice.
    private boolean takes(NewDeadLetter letter) {
        if (payloadBytes >= PAYLOAD_BYTES_MAX
                || (letter.kind() == DeadLetter.Kind.POISON
                        && !messages.add(new Message(letter.streamId(), letter.sequence())))) {
            return false;
        }
        payloadBytes += letter.payload().length;
        return letters.add(letter);
    }

    private List<Long> run(Handle handle) {
        Connection connection = handle.getConnection();
        Function<NewDeadLetter, String> reason = letter -> StorableText.ofReason(connection, letter.reason());
        return handle.createQuery(INSERT)
                .bind("stations", texts(NewDeadLetter::station))
                .bind("partitions", texts(NewDeadLetter::partition))
                .bind("streams", texts(NewDeadLetter::streamId))
                .bind("sequences", texts(NewDeadLetter::sequence))
                .bind("kinds", texts(letter -> PostgresDeadLetterStore.word(letter.kind())))
                .bind("groups", texts(NewDeadLetter::group))
                .bind("reasons", texts(reason))
                .bind("deliveries", texts(NewDeadLetter::deliveries))
                .bind("producers", texts(NewDeadLetter::producer))
                .bind("headers", texts(letter -> Headers.toJson(letter.headers())))
                .bind("payloads", bytes(NewDeadLetter::payload))
                .bind("pieces", bytes(letter -> Pieces.of(letter.payload(), reason.apply(letter))))
                .bind("sentAts", texts(NewDeadLetter::sentAt))
                .bind("ats", texts(NewDeadLetter::at))
                .bind("trails", texts(letter -> Trail.toJson(connection, letter.trail())))
                .bind("noReason", NewDeadLetter.NO_REASON)
                .bind("trailMax", DeadLetterStore.TRAIL_MAX)
                .mapTo(Long.class)
                .list();
    }

    private Argument texts(Function<NewDeadLetter, ?> column) {
        return StorableText.array(
                letters.stream().map(column).map(Object::toString).toList());
    }

    private Argument bytes(Function<NewDeadLetter, byte[]> column) {
        return Database.array(letters.stream().map(column).toArray(byte[][]::new));
    }
}
