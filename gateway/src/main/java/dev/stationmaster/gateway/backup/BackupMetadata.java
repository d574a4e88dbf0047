package dev.stationmaster.gateway.backup;

import dev.stationmaster.engine.contract.AmqpDefinitions;
import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.gateway.contract.BackupManifest;
import dev.stationmaster.gateway.contract.NotificationRequest;
import dev.stationmaster.gateway.notify.SlackSettings;
import dev.stationmaster.metadata.Schema;
import dev.stationmaster.metadata.Tag;
import dev.stationmaster.metadata.TagStore;
import dev.stationmaster.metadata.User;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// What a backup has from the database, apart from dead letters. It contains password hashes and the secrets of
/// webhooks.
///
/// @param tags of each kind of entity, by the entity's name
/// @param settings those of the cluster
/// @param stationSettings by station
/// @param amqp the queues that own stations of the backup, with their bindings; null in backups of earlier releases
record BackupMetadata(
        List<Schema> schemas,
        List<User> users,
        Map<TagStore.Kind, Map<String, List<Tag>>> tags,
        Map<String, String> settings,
        Map<String, Map<String, String>> stationSettings,
        List<NotificationRequest> webhooks,
        @Nullable SlackSettings slack,
        @Nullable AmqpDefinitions amqp) {

    BackupMetadata {
        schemas = List.copyOf(schemas);
        users = List.copyOf(users);
        tags = Map.copyOf(tags);
        settings = Map.copyOf(settings);
        stationSettings = Map.copyOf(stationSettings);
        webhooks = List.copyOf(webhooks);
    }

    /// Only what the manifest names.
    BackupMetadata select(BackupManifest manifest) {
        List<String> stations =
                manifest.stations().stream().map(StationsReply.Station::name).toList();
        List<String> schemaNames = manifest.schemas().stream()
                .map(BackupManifest.SchemaDigest::name)
                .toList();
        boolean isWhole = manifest.wholeCluster();
        return new BackupMetadata(
                schemas.stream()
                        .filter(schema -> schemaNames.contains(schema.name()))
                        .toList(),
                isWhole ? users : List.of(),
                Map.of(
                        TagStore.Kind.STATION, tagsOf(TagStore.Kind.STATION, stations),
                        TagStore.Kind.SCHEMA, tagsOf(TagStore.Kind.SCHEMA, schemaNames),
                        TagStore.Kind.USER, tagsOf(TagStore.Kind.USER, manifest.users())),
                isWhole ? settings : Map.of(),
                only(stationSettings, stations),
                isWhole ? webhooks : List.of(),
                isWhole ? slack : null,
                amqp == null ? null : RestoredQueues.select(amqp, stations));
    }

    /// For a copy of the only station: its tags, but neither its recording mode nor its queue.
    BackupMetadata forCopy(String original, String copy) {
        Map<TagStore.Kind, Map<String, List<Tag>>> renamed = new HashMap<>(tags);
        renamed.put(
                TagStore.Kind.STATION,
                Map.of(copy, tagsOf(TagStore.Kind.STATION, List.of(original)).getOrDefault(original, List.of())));
        return new BackupMetadata(schemas, users, renamed, settings, Map.of(), webhooks, slack, null);
    }

    private Map<String, List<Tag>> tagsOf(TagStore.Kind kind, List<String> entities) {
        return only(tags.getOrDefault(kind, Map.of()), entities);
    }

    private static <T> Map<String, T> only(Map<String, T> all, List<String> keys) {
        Map<String, T> selected = new HashMap<>(all);
        selected.keySet().retainAll(new HashSet<>(keys));
        return selected;
    }
}
