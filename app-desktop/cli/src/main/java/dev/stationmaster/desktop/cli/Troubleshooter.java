package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.cluster.DataDirectory;
import dev.stationmaster.desktop.link.ApiClient;
import dev.stationmaster.desktop.link.HttpTroubleshooting;
import dev.stationmaster.desktop.link.LocalTroubleshooting;
import dev.stationmaster.desktop.link.TroubleshootingLink;
import java.util.Optional;

/// The cluster that `logs`, `doctor` and `diagnostics` work on: the one of `--api`, or else a data directory, which
/// needs no running cluster.
record Troubleshooter(TroubleshootingLink link, Optional<ApiClient> api) implements AutoCloseable {
    static Troubleshooter of(Remote remote) {
        Optional<DataDirectory> data = remote.dataDirectory();
        if (data.isPresent()) {
            return new Troubleshooter(new LocalTroubleshooting(data.get().root()), Optional.empty());
        }
        ApiClient api = remote.connect();
        return new Troubleshooter(new HttpTroubleshooting(api), Optional.of(api));
    }

    @Override
    public void close() {
        api.ifPresent(ApiClient::close);
    }
}
