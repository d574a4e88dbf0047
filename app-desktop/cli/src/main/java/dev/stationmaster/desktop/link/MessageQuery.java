package dev.stationmaster.desktop.link;

/// Which messages of a station to read.
///
/// @param partition number of the partition, 0 for all of them
/// @param from `newest`, `oldest`, `seq:n`, `time:millis`, or the cursor of the page before
/// @param where filter that they shall match, `""` for all messages
/// @param limit messages at most
public record MessageQuery(int partition, String from, String where, int limit) {
    public static final MessageQuery NEWEST = new MessageQuery(0, "newest", 100);

    /// All messages.
    public MessageQuery(int partition, String from, int limit) {
        this(partition, from, "", limit);
    }

    public boolean isSearch() {
        return !where.isEmpty();
    }

    public MessageQuery atMost(int messages) {
        return new MessageQuery(partition, from, where, messages);
    }

    /// The same from the end of a page on.
    public MessageQuery after(String next) {
        return new MessageQuery(partition, next, where, limit);
    }
}
