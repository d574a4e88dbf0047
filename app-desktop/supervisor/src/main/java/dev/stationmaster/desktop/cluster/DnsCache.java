package dev.stationmaster.desktop.cluster;

import java.security.Security;

/// Lets a process find a peer soon after its name has got a new address, or a first one. By default the JVM and gRPC
/// each
/// keep an address for 30 s, and the JVM a failed lookup for 10 s.
final class DnsCache {
    private static final String TTL = "networkaddress.cache.ttl";
    private static final String TTL_SECONDS = "2";

    private DnsCache() {}

    /// Call before the first lookup, at which the JVM reads these settings.
    static void shorten() {
        // gRPC reads the system property, and the JVM the security property.
        String seconds = System.getProperty(TTL, TTL_SECONDS);
        System.setProperty(TTL, seconds);
        if (Security.getProperty(TTL) == null) {
            Security.setProperty(TTL, seconds);
        }
        Security.setProperty("networkaddress.cache.negative.ttl", "1");
    }
}
