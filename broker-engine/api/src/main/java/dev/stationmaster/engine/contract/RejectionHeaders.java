package dev.stationmaster.engine.contract;

/// Headers that a node adds to the dead letter of a message that a schema rejected. They are not the sender's, and are
/// neither shown nor resent.
public final class RejectionHeaders {
    /// Present if the dead letter's partition is the one that the message was sent to. SDKs report neither partition
    /// nor key; their dead letters are filed under partition 1.
    public static final String PARTITION_KNOWN = "$memphis_partitionKnown";

    /// The `lang` in the CONNECT of the client that reported the rejection.
    public static final String CLIENT_LANG = "$memphis_clientLang";

    private RejectionHeaders() {}

    public static boolean contains(String name) {
        return name.equals(PARTITION_KNOWN) || name.equals(CLIENT_LANG);
    }
}
