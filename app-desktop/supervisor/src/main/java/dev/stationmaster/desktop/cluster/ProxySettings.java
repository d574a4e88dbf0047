package dev.stationmaster.desktop.cluster;

import java.util.List;

/// The trusted proxies of a cluster, stored in `proxies.json` for later starts.
record ProxySettings(List<String> trustedProxies) {
    @SuppressWarnings("NullAway") // JSON may leave the list out.
    ProxySettings {
        trustedProxies = trustedProxies == null ? List.of() : List.copyOf(trustedProxies);
    }

    /// Stores the proxies that `options` name, if any, and returns the stored ones.
    static ProxySettings update(ClusterOptions options) {
        DataDirectory data = options.data();
        options.trustedProxies().ifPresent(given -> JsonFile.write(data.proxiesFile(), new ProxySettings(given)));
        return JsonFile.read(data.proxiesFile(), ProxySettings.class).orElse(new ProxySettings(List.of()));
    }
}
