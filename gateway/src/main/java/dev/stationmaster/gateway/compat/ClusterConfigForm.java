package dev.stationmaster.gateway.compat;

import java.util.Locale;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import tools.jackson.databind.annotation.JsonNaming;

/// `getClusterConfig` and `editClusterConfig`. An omitted number is 0, and an omitted host is empty.
///
/// @param dlsRetention hours
/// @param logsRetention days
@JsonNaming(SnakeCaseStrategy.class)
public record ClusterConfigForm(
        long dlsRetention,
        int logsRetention,
        String brokerHost,
        String uiHost,
        String restGwHost,
        int tieredStorageTimeSec,
        int maxMsgSizeMb,
        long gcProducerConsumerRetentionHours) {

    public ClusterConfigForm {
        brokerHost = normalize(brokerHost);
        uiHost = normalize(uiHost);
        restGwHost = normalize(restGwHost);
    }

    private static String normalize(@Nullable String host) {
        return host == null ? "" : host.toLowerCase(Locale.ROOT);
    }
}
