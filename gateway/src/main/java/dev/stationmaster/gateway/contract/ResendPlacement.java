package dev.stationmaster.gateway.contract;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/// Where a resend to a station would put the dead letters; part of the response to its dry run.
///
/// @param checked the newest of the selected dead letters, [#CHECKED_MAX] at most; the other figures count these
/// @param byPartition keep the partition that their producer chose
/// @param byKey go to the partition of the key in `keyFrom`
/// @param byJavaScriptKey those of `byKey` that follow the JavaScript SDK, which selects the partition before that of
///     the other SDKs
/// @param keyUnknown have an unknown key, and may be separated from other messages of their key
/// @param keyMissing have no key in `keyFrom`, or cannot be edited; they would not be resent
/// @param partitions number of dead letters by target partition
public record ResendPlacement(
        int checked,
        int byPartition,
        int byKey,
        int byJavaScriptKey,
        int keyUnknown,
        int keyMissing,
        Map<Integer, Integer> partitions) {

    public static final int CHECKED_MAX = 1_000;

    public ResendPlacement {
        partitions = Collections.unmodifiableMap(new TreeMap<>(partitions));
    }
}
