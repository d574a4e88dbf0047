package dev.stationmaster.engine;

/// Whether node 1 starts without binding its client ports, because another node holds them until it is ready. The
/// supervisor passes it as a system property.
public final class DeferredPorts {
    public static final String PROPERTY = "stationmaster.ports.deferred";

    private DeferredPorts() {}

    public static boolean isSet() {
        return Boolean.getBoolean(PROPERTY);
    }
}
