package dev.stationmaster.engine.contract;

/// The requests by which the gateway restores a backup, all sent on one connection. Each response is a JSON object
/// whose `error` is empty on success.
public final class RestoreSubjects {

    public static final String PREFIX = "$SM.API.RESTORE.";

    /// Creates a station from a [StationsReply.Station]. It may also have the `"config"` of a
    /// partition. Its partitions are sealed until they are loaded.
    public static final String CREATE_STATION = PREFIX + "STATION";

    /// Creates a sealed plain stream from `{"config"}`, a JetStream configuration.
    public static final String CREATE_STREAM = PREFIX + "STREAM";

    /// Starts to load a sealed stream: `{"stream"}`, and `"config"` for a plain stream. The response's `subject`
    /// accepts the stream's archive, one request at a time. An empty request ends the archive, and its response
    /// follows when the stream is complete and unsealed. An interrupted load can be repeated.
    public static final String LOAD = PREFIX + "LOAD";

    /// As [#LOAD], for the archive of a stream with another name. Subjects that start with `"from"` get `"to"` instead.
    public static final String LOAD_RENAMED = PREFIX + "LOAD_RENAMED";

    /// Unseals a partition that has no archive: `{"stream", "lastSequence"}`.
    public static final String LOAD_NOTHING = PREFIX + "LOAD_NOTHING";

    private RestoreSubjects() {}
}
