package dev.stationmaster.gateway.audit;

import static java.util.Map.entry;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// What each call of the management API changes. A changing call that is not listed is told by its method and
/// path, so that none is missing in the log.
public final class Changes {
    private static final Set<String> READING = Set.of("GET", "HEAD", "OPTIONS");

    /// Calls that change nothing, whatever their method says.
    private static final Set<String> HARMLESS = Set.of(
            // Who logs in changes no more than when he was last seen.
            "POST /api/usermgmt/login",
            "POST /api/usermgmt/refreshToken",
            "POST /api/console/logout",
            "POST /api/console/deadletters/preview",
            "POST /api/console/schemas/{name}/try",
            "POST /api/console/stations/{name}/fields",
            "POST /api/schemas/validateSchema",
            // Clicks that an older console tells; nobody keeps them.
            "POST /api/usermgmt/sendTrace");

    private static final Map<String, Change> LISTED = new TreeMap<>(Map.ofEntries(
            entry(
                    "POST /api/console/nodes/{node}/{action}",
                    Change.of("node-{action}", "Node {node}: {action}", "node")),
            entry("POST /api/console/stations", Change.ofStation("station-create", "Created station {name}", "name")),
            entry(
                    "POST /api/console/stations/{name}",
                    Change.ofStation("station-edit", "Updated station {name}", "name")
                            .unless("dryRun")),
            entry("DELETE /api/console/stations/{name}", Change.of("station-remove", "Deleted station {name}", "name")),
            entry(
                    "POST /api/console/stations/{name}/purge",
                    Change.ofStation("station-purge", "Purged station {name}", "name")),
            entry(
                    "POST /api/console/stations/{name}/messages",
                    Change.ofStation("message-produce", "Produced a message to station {name}", "name")
                            .unless("repeated")),
            entry(
                    "POST /api/console/stations/{name}/messages/delete",
                    Change.ofStation("message-delete", "Deleted {#messages} messages from station {name}", "name")),
            entry(
                    "POST /api/console/deadletters/resend",
                    Change.of("dead-letter-resend", "Resent {#ids} dead letters", "")),
            entry(
                    "POST /api/console/deadletters/drop",
                    Change.of("dead-letter-drop", "Dropped {#ids} dead letters", "")),
            entry(
                    "POST /api/console/deadletters/retention",
                    Change.of("dead-letter-keep", "Set dead-letter retention to {hours} hours", "")),
            entry(
                    "POST /api/console/jobs",
                    Change.of("job-start", "Started a job: {kind} {station}", "station")
                            .unless("dryRun")),
            entry(
                    "POST /api/console/groups/reset",
                    Change.of("group-reset", "Reset {#groups} consumer groups: {to}", "")
                            .unless("dryRun")),
            entry(
                    "POST /api/console/groups/{station}/{group}",
                    Change.ofStation("group-edit", "Updated consumer group {group} on station {station}", "station")),
            entry(
                    "DELETE /api/console/groups/{station}/{group}",
                    Change.ofStation("group-remove", "Deleted consumer group {group} on station {station}", "station")),
            entry(
                    "POST /api/console/stations/{name}/recording",
                    Change.ofStation(
                            "station-recording", "Set delivery recording on station {name} to {recording}", "name")),
            entry(
                    "POST /api/console/schemas",
                    Change.of("schema-edit", "Saved schema {name}", "name").unless("dryRun")),
            entry("DELETE /api/console/schemas/{name}", Change.of("schema-remove", "Deleted schema {name}", "name")),
            entry(
                    "POST /api/console/schemas/{name}/activate",
                    Change.of("schema-activate", "Activated version {version} of schema {name}", "name")),
            entry(
                    "POST /api/console/stations/{name}/schema",
                    Change.ofStation("station-schema", "Set the schema of station {name} to '{schema}'", "name")),
            entry("POST /api/console/undo/{id}", Change.of("undo", "Undid change {id}", "id")),
            entry("POST /api/console/notifications", Change.of("notification-set", "Saved webhook {name}", "name")),
            entry(
                    "DELETE /api/console/notifications/{name}",
                    Change.of("notification-remove", "Deleted webhook {name}", "name")),
            entry(
                    "POST /api/console/notifications/{name}/test",
                    Change.of("notification-test", "Sent a test notification to {name}", "name")),
            entry("POST /api/console/jobs/{id}/{action}", Change.of("job-{action}", "Job {id}: {action}", "id")),
            entry(
                    "POST /api/stations/createStation",
                    Change.ofStation("station-create", "Created station {name}", "name")),
            entry(
                    "DELETE /api/stations/removeStation",
                    Change.of("station-remove", "Deleted station {station_names}", "station_names")),
            entry(
                    "DELETE /api/stations/purgeStation",
                    Change.ofStation("station-purge", "Purged station {station_name}", "station_name")),
            entry(
                    "POST /api/stations/attachDlsStation",
                    Change.ofStation(
                            "station-edit",
                            "Attached dead-letter station {name} to station {station_names}",
                            "station_names")),
            entry(
                    "DELETE /api/stations/detachDlsStation",
                    Change.ofStation(
                            "station-edit",
                            "Detached dead-letter station {name} from station {station_names}",
                            "station_names")),
            entry("POST /api/schemas/createNewSchema", Change.of("schema-edit", "Saved schema {name}", "name")),
            entry(
                    "POST /api/schemas/createNewVersion",
                    Change.of("schema-edit", "Saved schema {schema_name}", "schema_name")),
            entry(
                    "PUT /api/schemas/rollBackVersion",
                    Change.of(
                            "schema-activate",
                            "Activated version {version_number} of schema {schema_name}",
                            "schema_name")),
            entry(
                    "DELETE /api/schemas/removeSchema",
                    Change.of("schema-remove", "Deleted schema {schema_names}", "schema_names")),
            entry(
                    "POST /api/stations/useSchema",
                    Change.ofStation(
                            "station-schema",
                            "Attached schema {schema_name} to station {station_names}",
                            "station_names")),
            entry(
                    "DELETE /api/stations/removeSchemaFromStation",
                    Change.ofStation(
                            "station-schema", "Detached the schema from station {station_name}", "station_name")),
            entry("POST /api/console/users", Change.of("user-add", "Created user {name}", "name")),
            entry("DELETE /api/console/users/{name}", Change.of("user-remove", "Deleted user {name}", "name")),
            entry(
                    "POST /api/console/users/{name}/role",
                    Change.of(
                            "user-role",
                            "Set the role of user {name}: allow read [{allowRead}], deny read [{denyRead}],"
                                    + " allow write [{allowWrite}], deny write [{denyWrite}]",
                            "name")),
            entry(
                    "DELETE /api/console/users/{name}/role",
                    Change.of("user-role", "Removed the role of user {name}, who now has full access", "name")),
            entry(
                    "POST /api/console/users/{name}/password",
                    Change.of("user-password", "Changed the password of user {name}", "name")),
            entry("POST /api/usermgmt/addUser", Change.of("user-add", "Created user {username}", "username")),
            entry("DELETE /api/usermgmt/removeUser", Change.of("user-remove", "Deleted user {username}", "username")),
            entry(
                    "PUT /api/usermgmt/changePassword",
                    Change.of("user-password", "Changed the password of user {username}", "username")),
            entry(
                    "PUT /api/usermgmt/updatePermissions",
                    Change.of("user-role", "Changed the role of user {username}", "username")),
            entry("POST /api/tags/createNewTag", Change.of("tag-create", "Created tag {name}", "name")),
            entry(
                    "DELETE /api/tags/removeTag",
                    Change.of("tag-remove", "Removed tag {name} from {entity_type} {entity_name}", "entity_name")),
            entry(
                    "PUT /api/tags/updateTagsForEntity",
                    Change.of("tag-edit", "Changed the tags of {entity_type} {entity_name}", "entity_name")),
            entry(
                    "PUT /api/stations/updateDlsConfig",
                    Change.ofStation(
                            "station-edit",
                            "Updated the dead-letter settings of station {station_name}: max deliveries {poison},"
                                    + " schema violations {schemaverse}",
                            "station_name")),
            entry(
                    "POST /api/stations/resendPoisonMessages",
                    Change.ofStation(
                            "dead-letter-resend", "Resent dead letters of station {station_name}", "station_name")),
            entry(
                    "POST /api/stations/dropDlsMessages",
                    Change.ofStation(
                            "dead-letter-drop",
                            "Dropped {#dls_message_ids} dead letters of station {station_name}",
                            "station_name"))));

    private Changes() {}

    /// What a call changes; empty for one that changes nothing.
    ///
    /// @param path of the route, with its `{names}`
    public static Optional<Change> of(String method, String path) {
        String call = method + " " + path;
        if (READING.contains(method) || HARMLESS.contains(call)) {
            return Optional.empty();
        }
        return Optional.of(LISTED.getOrDefault(call, Change.of(word(path), call, "")));
    }

    /// Whether a call is told in words of its own, or is known to change nothing.
    public static boolean knows(String method, String path) {
        String call = method + " " + path;
        return READING.contains(method) || HARMLESS.contains(call) || LISTED.containsKey(call);
    }

    private static String word(String path) {
        return path.substring(path.lastIndexOf('/') + 1).toLowerCase(Locale.ROOT);
    }
}
