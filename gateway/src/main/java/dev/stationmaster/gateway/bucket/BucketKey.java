package dev.stationmaster.gateway.bucket;

import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.broker.TimingHeaders;
import dev.stationmaster.gateway.contract.KeyRevision;
import dev.stationmaster.gateway.contract.KeyUpdate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reads and changes one key. Immutable.
public final class BucketKey {
    private static final int LENGTH_MAX = 1024;
    private static final Pattern PORTABLE = Pattern.compile("[-/_=.A-Za-z0-9]+");
    private static final Map.Entry<String, String> DELETE =
            Map.entry(BucketMessage.OPERATION_HEADER, BucketMessage.DELETE);
    private static final Map.Entry<String, String> PURGE =
            Map.entry(BucketMessage.OPERATION_HEADER, BucketMessage.PURGE);

    private final BucketStream stream;
    private final String key;
    private final String subject;

    /// Accepts any key that a plain publish can have stored, so that it can be read and deleted.
    public BucketKey(BucketStream stream, String key) {
        if (key.length() > LENGTH_MAX) {
            throw Refusal.invalid("Key of " + key.length() + " characters exceeds the limit of " + LENGTH_MAX);
        }
        if (key.contains(" ") || Stream.of(key.split("\\.", -1)).anyMatch(token -> token.matches("[*>]?"))) {
            throw invalid(key);
        }
        this.stream = stream;
        this.key = key;
        this.subject = stream.prefix() + key;
    }

    /// @param revision 0 for the current one, which may mark a deletion
    public KeyRevision get(long revision) {
        Optional<BucketMessage> message = revision == 0
                ? stream.last(subject)
                : stream.next(subject, revision).filter(found -> found.sequence() == revision);
        return message.orElseThrow(() -> unknown(revision)).toRevision(key, Integer.MAX_VALUE);
    }

    public KeyRevision.History history() {
        List<KeyRevision> revisions = new ArrayList<>();
        Optional<BucketMessage> next = stream.next(subject, 1);
        while (next.isPresent()) {
            revisions.addFirst(next.get().toRevision(key, BucketMessage.PREVIEW_BYTES));
            // A fast writer must not keep the loop running.
            next = revisions.size() < stream.history()
                    ? stream.next(subject, next.get().sequence() + 1)
                    : Optional.empty();
        }
        return new KeyRevision.History(revisions);
    }

    public KeyUpdate.Result put(KeyUpdate update) {
        stream.requireWritable();
        if (!PORTABLE.matcher(key).matches()) {
            throw invalid(key);
        }
        byte[] value = decode(update.value());
        Long expected = update.revision();
        if (update.ttl() != null) {
            return create(ttlHeader(update.ttl(), expected), value);
        }
        if (expected == null) {
            return new KeyUpdate.Result(stream.awaitAck(stream.publish(subject, List.of(), value)));
        }
        if (expected < 0) {
            throw Refusal.invalid("Field 'revision' must not be negative, but is " + expected);
        }
        return expected == 0 ? create(List.of(), value) : update(List.of(), value, expected);
    }

    /// Only a new key can have a TTL: when a later revision expires, an earlier value could become current again.
    private List<Map.Entry<String, String>> ttlHeader(String ttl, @Nullable Long expected) {
        Duration duration = BucketStream.parseTtl("TTL", ttl);
        if (expected != null && expected != 0) {
            throw Refusal.invalid(
                    "A TTL can be set only when a key is created, not together with revision " + expected);
        }
        if (!stream.allowsTtl()) {
            throw Refusal.invalid("Bucket " + stream.name()
                    + " does not allow a TTL for each key; create a bucket with a marker TTL");
        }
        return List.of(Map.entry(TimingHeaders.TTL, TimingHeaders.format(duration)));
    }

    /// A deleted key counts as absent.
    private KeyUpdate.Result create(List<Map.Entry<String, String>> headers, byte[] value) {
        Optional<KeyRevision> current = stream.last(subject).map(message -> message.toRevision(key, 0));
        OptionalLong revision = current.filter(KeyRevision::hasValue).isPresent()
                ? OptionalLong.empty()
                : stream.tryPublish(
                        subject,
                        headers,
                        value,
                        current.map(KeyRevision::revision).orElse(0L));
        return new KeyUpdate.Result(revision.orElseThrow(() -> new Refusal(
                Refusal.Kind.EXISTS,
                "SM-REVISION-CONFLICT",
                "Key " + key + " already exists in bucket " + stream.name())));
    }

    /// @param expected 0 for any revision
    public KeyUpdate.Result delete(long expected) {
        return mark(List.of(DELETE), expected);
    }

    /// @param expected 0 for any revision
    public KeyUpdate.Result purge(long expected) {
        return mark(List.of(PURGE, BucketStream.ROLLUP), expected);
    }

    private KeyUpdate.Result mark(List<Map.Entry<String, String>> headers, long expected) {
        stream.requireWritable();
        if (stream.last(subject).isEmpty()) {
            throw unknown(0);
        }
        return expected == 0
                ? new KeyUpdate.Result(stream.awaitAck(stream.publish(subject, headers, new byte[0])))
                : update(headers, new byte[0], expected);
    }

    private KeyUpdate.Result update(List<Map.Entry<String, String>> headers, byte[] value, long expected) {
        return new KeyUpdate.Result(stream.tryPublish(subject, headers, value, expected)
                .orElseThrow(() -> BucketStream.conflict("Key " + key, expected)));
    }

    private static byte[] decode(@Nullable String value) {
        if (value == null) {
            throw Refusal.invalid("Field 'value' is required");
        }
        try {
            return Base64.getDecoder().decode(value);
        } catch (IllegalArgumentException _) {
            throw Refusal.invalid("Field 'value' is not valid Base64");
        }
    }

    private static Refusal invalid(String key) {
        return Refusal.invalid(
                "Invalid key '" + key + "': use letters, digits and - / _ =, with single dots between them");
    }

    private Refusal unknown(long revision) {
        return new Refusal(
                Refusal.Kind.UNKNOWN,
                "SM-KEY-UNKNOWN",
                (revision == 0 ? "Key " : "Revision " + revision + " of key ") + key + " not found in bucket "
                        + stream.name());
    }
}
