package dev.stationmaster.desktop.cluster;

import dev.stationmaster.engine.input.InvalidInputException;
import dev.stationmaster.engine.input.JsonSettings;
import dev.stationmaster.engine.input.UserPaths;
import dev.stationmaster.gateway.GatewayConfig;
import dev.stationmaster.gateway.boot.GatewayMain;
import dev.stationmaster.metadata.DirectoryKind;
import dev.stationmaster.metadata.MetadataConfig;
import dev.stationmaster.metadata.User;
import dev.stationmaster.metadata.UserStore;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;

/// Runs a gateway without a supervisor, and does the supervisor's part: it migrates the database and creates root.
public final class GatewayService {
    private GatewayService() {}

    /// Returns the exit code when the gateway has stopped.
    ///
    /// @param data replaces the file's `directory`
    public static int run(Path configFile, Optional<Path> data) {
        Path base = Objects.requireNonNull(configFile.toAbsolutePath().getParent());
        GatewayFile file;
        Path directory;
        GatewayConfig config;
        try {
            file = JsonSettings.read(configFile, GatewayFile.class);
            directory = data.orElseGet(() -> UserPaths.resolve(base, file.directory()));
            config = file.toConfig(base, directory);
        } catch (InvalidInputException | GatewayConfig.InvalidConfigException invalid) {
            throw new ClusterException(
                    "SM-CONFIG-INVALID",
                    ClusterException.WRONG_USAGE,
                    "Invalid gateway configuration " + configFile + ": " + invalid.getMessage());
        }
        DnsCache.shorten();
        try (DataLock _ = DataLock.takeForService(directory, DirectoryKind.GATEWAY)) {
            prepareDatabase(file);
            return GatewayMain.serve(config);
        }
    }

    private static void prepareDatabase(GatewayFile file) {
        GatewayConfig.Metadata metadata = file.metadata();
        MetadataConfig connection = new MetadataConfig(metadata.jdbcUrl(), metadata.user(), metadata.password());
        SharedDatabase.use(connection, stores -> createRoot(stores.users(), file));
    }

    /// Another gateway may do the same at this moment.
    private static void createRoot(UserStore users, GatewayFile file) {
        if (users.byName("root").isPresent()) {
            return;
        }
        try {
            users.create(User.create("root", User.UserType.ROOT, file.firstRootPasswordHash()));
        } catch (RuntimeException failure) {
            if (users.byName("root").isEmpty()) {
                throw failure;
            }
        }
    }
}
