package dev.stationmaster.gateway.backup;

import dev.stationmaster.engine.contract.AmqpDefinitions;
import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.gateway.attention.Expectations;
import dev.stationmaster.gateway.compat.ClusterSettings;
import dev.stationmaster.gateway.compat.CompanyLogo;
import dev.stationmaster.gateway.contract.BackupManifest;
import dev.stationmaster.gateway.contract.NotificationsView;
import dev.stationmaster.gateway.notify.Notifier;
import dev.stationmaster.gateway.schema.SchemaCopies;
import dev.stationmaster.gateway.station.RecordingSettings;
import dev.stationmaster.gateway.user.UserAdmin;
import dev.stationmaster.metadata.MetadataStores;
import dev.stationmaster.metadata.RowRetention;
import dev.stationmaster.metadata.StationDefaults;
import dev.stationmaster.metadata.Tag;
import dev.stationmaster.metadata.TagStore;
import dev.stationmaster.metadata.User;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Copies [BackupMetadata] from and to the database. Every step of a restore can be repeated. Thread-safe.
public final class MetadataTransfer {

    /// The other keys hold revoked tokens, logs, or values that are encrypted with this cluster's secret.
    private static final List<String> SETTINGS = List.of(
            ClusterSettings.CONFIG,
            ClusterSettings.ANALYTICS,
            CompanyLogo.SETTING,
            Expectations.SETTING,
            StationDefaults.RETENTION,
            StationDefaults.REPLICAS,
            RowRetention.DEAD_LETTER_HOURS,
            RowRetention.CLIENT_HOURS);

    private final MetadataStores stores;
    private final UserAdmin users;
    private final Notifier notifier;

    public MetadataTransfer(MetadataStores stores, UserAdmin users, Notifier notifier) {
        this.stores = stores;
        this.users = users;
        this.notifier = notifier;
    }

    /// Root is left out, because its password belongs to the data directory.
    BackupMetadata export(List<StationsReply.Station> stations, AmqpDefinitions amqp) {
        Map<TagStore.Kind, Map<String, List<Tag>>> tags = new EnumMap<>(TagStore.Kind.class);
        for (TagStore.Kind kind : TagStore.Kind.values()) {
            tags.put(kind, stores.tags().ofAll(kind));
        }
        Map<String, String> settings = stores.settings().all();
        Map<String, Map<String, String>> stationSettings = new HashMap<>();
        stations.forEach(
                station -> stationSettings.put(station.name(), only(settings, RecordingSettings.keys(station.name()))));
        Map<String, String> clusterSettings = new HashMap<>(only(settings, SETTINGS));
        clusterSettings.put(StationDefaults.ORIGINAL_RETENTION, StationDefaults.originalRetention(stores.settings()));
        return new BackupMetadata(
                stores.schemas().all(),
                users.all().stream()
                        .filter(user -> user.type() != User.UserType.ROOT)
                        .toList(),
                tags,
                clusterSettings,
                stationSettings,
                notifier.exportWebhooks(),
                notifier.slack().settings().orElse(null),
                amqp);
    }

    private static Map<String, String> only(Map<String, String> settings, List<String> keys) {
        return keys.stream().filter(settings::containsKey).collect(Collectors.toMap(key -> key, settings::get));
    }

    /// An existing schema is kept.
    void restoreSchemas(BackupMetadata metadata) {
        metadata.schemas().reversed().forEach(stores.schemas()::restore);
        SchemaCopies.pinReferences(metadata.schemas(), stores.schemas());
        restoreTags(metadata, TagStore.Kind.SCHEMA);
    }

    /// @param replacesCluster whether a whole cluster is restored into one without stations. Any other cluster keeps
    ///     the retention that it was created with.
    void restoreSettings(BackupMetadata metadata, boolean replacesCluster) {
        Map<String, String> settings = new HashMap<>(metadata.settings());
        if (replacesCluster) {
            settings.putIfAbsent(StationDefaults.ORIGINAL_RETENTION, StationDefaults.LEGACY_RETENTION);
        } else {
            settings.remove(StationDefaults.ORIGINAL_RETENTION);
        }
        settings.forEach(stores.settings()::put);
        metadata.stationSettings().values().forEach(ofStation -> ofStation.forEach(stores.settings()::put));
    }

    /// An existing user is kept.
    void restoreUsers(BackupMetadata metadata) throws InterruptedException {
        users.restore(metadata.users());
        restoreTags(metadata, TagStore.Kind.USER);
    }

    /// An existing webhook is kept.
    void restoreWebhooks(BackupMetadata metadata) {
        List<String> existing = webhookNames();
        metadata.webhooks().stream()
                .filter(webhook -> !existing.contains(webhook.name()))
                .forEach(notifier::put);
        if (metadata.slack() != null) {
            notifier.slack().restore(metadata.slack());
        }
    }

    void restoreTags(BackupMetadata metadata, TagStore.Kind kind) {
        metadata.tags()
                .getOrDefault(kind, Map.of())
                .forEach((entity, tags) ->
                        tags.forEach(tag -> stores.tags().attach(kind, entity, tag.name(), tag.color())));
    }

    /// The users and webhooks of the manifest that this cluster has already.
    List<String> existing(BackupManifest manifest) {
        Stream<String> ofUsers = users.all().stream()
                .map(User::name)
                .filter(manifest.users()::contains)
                .map(name -> "user " + name);
        Stream<String> ofWebhooks =
                webhookNames().stream().filter(manifest.webhooks()::contains).map(name -> "webhook " + name);
        return Stream.concat(ofUsers, ofWebhooks).toList();
    }

    private List<String> webhookNames() {
        return notifier.list().targets().stream()
                .map(NotificationsView.Target::name)
                .toList();
    }
}
