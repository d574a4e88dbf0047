package dev.stationmaster.engine.metrics.registry;

import java.util.HashMap;
import java.util.Map;

/// Tells a process from all others that push to the same OTLP receiver.
///
/// @param cluster `""` while it is unknown
/// @param instance unique within the cluster
/// @param isSupervised whether all processes of the cluster inherit the same variables
public record OtlpIdentity(String cluster, String instance, boolean isSupervised) {
    private static final String INSTANCE_ID = "service.instance.id";

    /// @param configured the user's attributes, which take precedence. A supervised process appends its name to a
    /// configured ID, which would otherwise be that of several processes.
    Map<String, String> resourceAttributes(Map<String, String> configured) {
        Map<String, String> attributes = new HashMap<>(configured);
        attributes.putIfAbsent("service.name", "stationmaster");
        if (!cluster.isEmpty()) {
            attributes.putIfAbsent("service.namespace", cluster);
        }
        attributes.merge(INSTANCE_ID, instance, (given, own) -> isSupervised ? given + "-" + own : given);
        return attributes;
    }
}
