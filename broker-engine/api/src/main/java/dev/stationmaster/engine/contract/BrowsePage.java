package dev.stationmaster.engine.contract;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Answers a [BrowseRequest].
///
/// @param next sequence where the next page in the same direction begins
/// @param more whether there is a message from there on now
/// @param damaged sequences passed over, because their bytes are not those that were written
/// @param looked how far the page got
/// @param last sequence that the stream had reached when the page was begun
/// @param removedBy if the page was to start at the sequence of a removed message: `age`, `size`, `ttl`, `purge`,
///     `delete` or `consumed`. Null otherwise, or if the cause is no longer known
/// @param compressedNanos in a search, the stored time of the newest message that did not match and has a compressed
///     payload; null for none, and from a node of an earlier release
public record BrowsePage(
        Result result,
        List<Message> messages,
        long next,
        boolean more,
        List<Long> damaged,
        Looked looked,
        long last,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String removedBy,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Long compressedNanos) {

    public BrowsePage(
            Result result,
            List<Message> messages,
            long next,
            boolean more,
            List<Long> damaged,
            Looked looked,
            long last,
            @Nullable String removedBy) {
        this(result, messages, next, more, damaged, looked, last, removedBy, null);
    }

    public BrowsePage(
            Result result,
            List<Message> messages,
            long next,
            boolean more,
            List<Long> damaged,
            Looked looked,
            long last) {
        this(result, messages, next, more, damaged, looked, last, null);
    }

    public Builder toBuilder() {
        return new Builder(this);
    }

    /// Sets the optional fields of a page.
    public static final class Builder {
        private final BrowsePage base;
        private @Nullable String removedBy;
        private @Nullable Long compressedNanos;

        private Builder(BrowsePage base) {
            this.base = base;
            this.removedBy = base.removedBy;
            this.compressedNanos = base.compressedNanos;
        }

        public Builder removedBy(@Nullable String cause) {
            removedBy = cause;
            return this;
        }

        /// @param nanos 0 for none
        public Builder compressedNanos(long nanos) {
            compressedNanos = nanos == 0 ? null : (Long) nanos;
            return this;
        }

        public BrowsePage build() {
            return new BrowsePage(
                    base.result,
                    base.messages,
                    base.next,
                    base.more,
                    base.damaged,
                    base.looked,
                    base.last,
                    removedBy,
                    compressedNanos);
        }
    }

    public enum Result {
        READ,
        UNKNOWN_STREAM,
        /// Only the product itself and root may ask.
        NOT_ALLOWED,
        /// The request cannot be understood.
        INVALID,
        /// Too many pages are being read at this leader; ask again.
        BUSY,
        /// The leader could not read its files; its log says why.
        FAILED
    }

    /// One stored message.
    ///
    /// @param storedNanos since 1970; never lower than that of the message before
    /// @param subject what it was published to
    /// @param headers in the order stored, repetitions included
    /// @param headerBytes size of the headers as stored
    /// @param payload no more of it than was asked for
    /// @param payloadBytes size of the whole payload
    public record Message(
            long sequence,
            long storedNanos,
            String subject,
            List<Header> headers,
            int headerBytes,
            byte[] payload,
            int payloadBytes) {
        public Message {
            headers = List.copyOf(headers);
        }
    }

    /// In `name` and `value`, U+FFFD stands for bytes that are not valid UTF-8.
    ///
    /// @param nameBase64 the exact bytes of such a name; null for any other
    /// @param valueBase64 the exact bytes of such a value; null for any other
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Header(
            String name,
            String value,
            @Nullable String nameBase64,
            @Nullable String valueBase64) {
        public Header(String name, String value) {
            this(name, value, null, null);
        }
    }

    /// Messages that were looked at, whether they match or not.
    ///
    /// @param at how many, up to and with each message of the page
    /// @param all how many on the whole
    /// @param lastNanos stored time of the last one, 0 for none
    public record Looked(List<Integer> at, int all, long lastNanos) {
        public static final Looked NOTHING = new Looked(List.of(), 0, 0);

        public Looked {
            at = List.copyOf(at);
        }

        /// Every message that was looked at is on the page.
        ///
        /// @param storedNanos of each
        public static Looked of(List<Long> storedNanos) {
            int all = storedNanos.size();
            return new Looked(
                    IntStream.rangeClosed(1, all).boxed().toList(), all, all == 0 ? 0 : storedNanos.getLast());
        }
    }

    public BrowsePage {
        messages = List.copyOf(messages);
        damaged = List.copyOf(damaged);
    }

    /// A page that says only why there is none.
    public static BrowsePage without(Result why) {
        return new BrowsePage(why, List.of(), 0, false, List.of(), Looked.NOTHING, 0);
    }
}
