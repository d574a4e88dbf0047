package dev.stationmaster.gateway.broker;

import io.nats.client.Options;
import io.nats.client.impl.NatsServerPool;
import io.nats.client.impl.ServerPoolEntry;
import io.nats.client.support.NatsUri;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The servers of one connection, read again when it starts to reconnect. The list must not change during the
/// attempts: the client pauses only when it returns to the server that it tried first.
final class CurrentServers extends NatsServerPool {
    private final Supplier<List<String>> servers;
    private volatile boolean wasConnected;

    CurrentServers(Supplier<List<String>> servers) {
        this.servers = servers;
    }

    @Override
    public void connectSucceeded(NatsUri server) {
        super.connectSucceeded(server);
        wasConnected = true;
    }

    @Override
    public @Nullable NatsUri nextServer() {
        if (wasConnected) {
            wasConnected = false;
            reload();
        }
        return super.nextServer();
    }

    private void reload() {
        List<ServerPoolEntry> entries = new ArrayList<>();
        new Options.Builder()
                .servers(servers.get().toArray(String[]::new))
                .build()
                .getNatsServerUris()
                .forEach(server -> entries.add(new ServerPoolEntry(server, false)));
        listLock.lock();
        try {
            entryList = entries;
            afterListChanged();
        } finally {
            listLock.unlock();
        }
    }
}
