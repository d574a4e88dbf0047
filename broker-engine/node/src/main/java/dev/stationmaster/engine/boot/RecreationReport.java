package dev.stationmaster.engine.boot;

import dev.stationmaster.engine.meta.StreamRef;
import dev.stationmaster.engine.replication.GroupId;
import java.util.List;

/// What a node reports in `$SM.API.CLUSTER` about a group whose streams may have been lost with a disk.
///
/// @param atMillis when the missing streams were found, since 1970; 0 until they have been created again
/// @param count how many were missing
/// @param streams the first of their names
record RecreationReport(String group, long atMillis, int count, List<String> streams) {
    /// The report is requested every second.
    private static final int NAMES_MAX = 20;

    static RecreationReport pending(GroupId group) {
        return new RecreationReport(group.name(), 0, 0, List.of());
    }

    /// @param recreated the streams of all groups
    static RecreationReport done(GroupId group, List<StreamRef> recreated, long atMillis) {
        List<String> names = recreated.stream()
                .filter(stream -> stream.group().equals(group))
                .map(StreamRef::name)
                .sorted()
                .toList();
        return new RecreationReport(
                group.name(),
                atMillis,
                names.size(),
                names.stream().limit(NAMES_MAX).toList());
    }
}
