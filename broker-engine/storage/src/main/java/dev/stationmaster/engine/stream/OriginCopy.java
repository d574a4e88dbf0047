package dev.stationmaster.engine.stream;

/// Where a copied message comes from. Immutable.
///
/// @param source key of the source, `""` for a mirror's only one
/// @param sequence of the message at its origin
/// @param previous sequence of the message copied before it, 0 for none
/// @param timeNanos when the origin stored it
/// @param early whether an earlier version wrote the command: then a roll-up that this stream does not allow is refused
///     as from a publisher, and what is refused is passed over for good
public record OriginCopy(String source, long sequence, long previous, long timeNanos, boolean early) {
    public static final String MIRROR = "";

    /// The source of messages that come out of an archive.
    public static final String ARCHIVE = "$restore";

    /// Like [#ARCHIVE], and the stream also remembers the IDs that are still within its duplicate window. From feature
    /// level 3. No stream name contains a dot, so no source has this key.
    public static final String ARCHIVE_WITH_IDS = "$restore.ids";

    /// In place of a source, in what an archive says of sources: when the archived stream was created.
    public static final String CREATED = "$created";

    /// Between a source's key and the identity of its origin; neither has one.
    private static final char SEPARATOR = '\n';

    public OriginCopy(String source, long sequence, long previous, long timeNanos) {
        this(source, sequence, previous, timeNanos, false);
    }

    /// The key of a source whose origin tells which stream it is: one that is deleted and made again has another
    /// identity, and its messages are copied from the first on.
    ///
    /// @param identity `""` when the origin does not tell
    public static String key(String source, String identity) {
        return identity.isEmpty() ? source : source + SEPARATOR + identity;
    }

    /// What [#key] was made with, `""` when it is the key of another source.
    static String identity(String source, String key) {
        String start = source + SEPARATOR;
        return key.startsWith(start) ? key.substring(start.length()) : "";
    }

    /// The key without the identity.
    static String withoutIdentity(String key) {
        int end = key.indexOf(SEPARATOR);
        return end < 0 ? key : key.substring(0, end);
    }

    /// Whether the copy keeps its sequence and time.
    public boolean isMirror() {
        return source.equals(MIRROR) || isRestored();
    }

    /// Whether it comes out of an archive.
    public boolean isRestored() {
        return source.equals(ARCHIVE) || source.equals(ARCHIVE_WITH_IDS);
    }
}
