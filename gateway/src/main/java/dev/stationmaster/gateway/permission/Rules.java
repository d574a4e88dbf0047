package dev.stationmaster.gateway.permission;

import dev.stationmaster.gateway.contract.JobRequest;
import dev.stationmaster.gateway.contract.Rights;
import dev.stationmaster.gateway.contract.UserKind;
import dev.stationmaster.gateway.deadletter.ResendKind;
import dev.stationmaster.gateway.http.Request;
import dev.stationmaster.gateway.http.Response;
import dev.stationmaster.gateway.schema.StationSchemas;
import dev.stationmaster.gateway.undo.Undos;
import dev.stationmaster.metadata.MetadataStores;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;

/// What each call of the management API demands of its caller, by what it will touch. A call that is not listed is
/// for those who manage the cluster. Immutable once made.
public final class Rules {

    private final Map<String, Consumer<Call>> rules = new HashMap<>();
    private final MetadataStores metadata;
    private final Undos undos;
    private final StationSchemas attached;

    public Rules(MetadataStores metadata, Undos undos, StationSchemas attached) {
        this.metadata = metadata;
        this.undos = undos;
        this.attached = attached;
        cluster();
        readingStations();
        changingStations();
        deadLetters();
        schemas();
    }

    /// Has the route's handler answer, with no more than the caller may see.
    ///
    /// @throws Refusal `FORBIDDEN` before anything is done
    public Response answer(Request request, Rights rights) throws Exception {
        String route = request.route().method() + " " + request.route().path();
        Call call = new Call(request, rights);
        switch (route) {
            case "POST /api/console/users/{name}/password" -> setsPassword(call, call.path("name"));
            case "PUT /api/usermgmt/changePassword" -> setsPassword(call, call.text("username"));
            default -> {
                if (!rights.manages()) {
                    rules.getOrDefault(route, Call::manages).accept(call);
                }
            }
        }
        return Sieves.sift(route, rights, request.route().handler().handle(request));
    }

    private static void setsPassword(Call call, String whose) {
        Rights rights = call.rights();
        call.demand(
                rights.kind() == UserKind.ROOT || rights.user().equals(whose.toLowerCase(Locale.ROOT)),
                "change the passwords of other users; only root can");
    }

    private void on(Consumer<Call> rule, String... routes) {
        for (String route : routes) {
            rules.put(route, rule);
        }
    }

    private void cluster() {
        on(
                Rules::everybody,
                "GET /api/console/me",
                "GET /api/console/connect",
                "GET /api/console/cluster",
                "GET /api/console/overview",
                "GET /api/console/events",
                "GET /api/console/history/nodes",
                "GET /api/monitoring/getAvailableReplicas",
                "POST /api/usermgmt/sendTrace");
        on(
                call -> call.reads(Call.ALL),
                "GET /api/monitoring/getMainOverviewData",
                "GET /api/asyncTasks/getAsyncTasks",
                "GET /api/tags/getTags",
                "GET /api/tags/getUsedTags");
        on(Rules::tags, "DELETE /api/tags/removeTag", "PUT /api/tags/updateTagsForEntity");
        on(this::undoes, "POST /api/console/undo/{id}");
    }

    private void readingStations() {
        on(
                Rules::everybody,
                "GET /api/console/stations",
                "GET /api/console/groups",
                "GET /api/stations/getStations",
                "GET /api/stations/getAllStations");
        on(
                call -> call.reads(call.path("name")),
                "GET /api/console/stations/{name}",
                "GET /api/console/stations/{name}/messages",
                "GET /api/console/stations/{name}/messages/{partition}/{sequence}",
                "GET /api/console/stations/{name}/messages/{partition}/{sequence}/journey",
                "GET /api/console/stations/{name}/export",
                "GET /api/console/stations/{name}/schema",
                "POST /api/console/stations/{name}/fields",
                "GET /api/console/history/stations/{name}");
        on(
                call -> call.reads(call.path("station")),
                "GET /api/console/groups/{station}/{group}",
                "GET /api/console/groups/{station}/{group}/order");
        on(
                call -> call.reads(call.query("station_name")),
                "GET /api/stations/getStation",
                "GET /api/stations/getUpdatesForSchemaByStation",
                "GET /api/monitoring/getStationOverviewData");
        on(this::readsMessageOrLetter, "GET /api/stations/getMessageDetails");
    }

    private void changingStations() {
        on(call -> sets(call, call.text("name"), call.text("dlsStation")), "POST /api/console/stations");
        on(call -> sets(call, call.path("name"), call.text("dlsStation")), "POST /api/console/stations/{name}");
        on(call -> sets(call, call.text("name"), call.text("dls_station")), "POST /api/stations/createStation");
        on(Rules::attachesDeadLetterStation, "POST /api/stations/attachDlsStation");
        on(
                call -> call.writes(call.path("name")),
                "DELETE /api/console/stations/{name}",
                "POST /api/console/stations/{name}/purge",
                "POST /api/console/stations/{name}/messages",
                "POST /api/console/stations/{name}/messages/delete",
                "POST /api/console/stations/{name}/recording",
                "POST /api/console/stations/{name}/schema");
        on(
                call -> call.writes(call.path("station")),
                "POST /api/console/groups/{station}/{group}",
                "DELETE /api/console/groups/{station}/{group}");
        on(Rules::resetsGroups, "POST /api/console/groups/reset");
        on(
                call -> call.writes(call.text("station_name")),
                "DELETE /api/stations/purgeStation",
                "PUT /api/stations/updateDlsConfig",
                "DELETE /api/stations/removeSchemaFromStation",
                "POST /api/stations/dropDlsMessages");
        on(
                call -> orAll(call.texts("station_names")).forEach(call::writes),
                "DELETE /api/stations/removeStation",
                "DELETE /api/stations/detachDlsStation",
                "POST /api/stations/useSchema");
    }

    private void deadLetters() {
        on(call -> call.reads(call.query("station")), "GET /api/console/deadletters");
        on(
                call -> readsLetters(call, List.of(call.path("id"))),
                "GET /api/console/deadletters/{id}",
                "GET /api/console/deadletters/{id}/compare");
        on(call -> readsLetters(call, List.of(call.query("message_id"))), "GET /api/stations/getPoisonMessageJourney");
        on(call -> readsLetters(call, call.texts("ids")), "POST /api/console/deadletters/preview");
        on(
                call -> changesLetters(call, call.texts("ids"), call.text("station")),
                "POST /api/console/deadletters/resend",
                "POST /api/console/deadletters/drop",
                "POST /api/console/jobs");
        on(
                call -> changesLetters(call, call.texts("poison_message_ids"), call.text("station_name")),
                "POST /api/stations/resendPoisonMessages");
        on(Rules::everybody, "GET /api/console/jobs");
        on(
                call -> readsJob(call, call.path("id")),
                "GET /api/console/jobs/{id}",
                "GET /api/console/jobs/{id}/outcomes");
        on(call -> readsJob(call, call.path("job")), "GET /api/console/deadletters/resend/{job}");
        on(this::changesJob, "POST /api/console/jobs/{id}/{action}");
    }

    private void schemas() {
        on(
                Rules::everybody,
                "GET /api/console/schemas",
                "GET /api/console/schemas/{name}",
                "GET /api/schemas/getAllSchemas",
                "GET /api/schemas/getSchemaDetails",
                "POST /api/schemas/validateSchema");
        on(Rules::triesSchema, "POST /api/console/schemas/{name}/try");
        on(call -> call.writes(call.text("name")), "POST /api/console/schemas", "POST /api/schemas/createNewSchema");
        on(call -> call.writes(call.path("name")), "POST /api/console/schemas/{name}/activate");

        on(
                call -> call.writes(call.text("schema_name")),
                "POST /api/schemas/createNewVersion",
                "PUT /api/schemas/rollBackVersion");
        on(call -> removesSchemas(call, List.of(call.path("name"))), "DELETE /api/console/schemas/{name}");
        on(call -> removesSchemas(call, call.texts("schema_names")), "DELETE /api/schemas/removeSchema");
    }

    /// Where the answer names stations, its query or [Sieves] leaves out those of others.
    private static void everybody(Call call) {}

    /// Who has dead letters copied elsewhere reads here and writes there.
    private static void sets(Call call, String station, String deadLetterStation) {
        call.writes(station);
        if (!deadLetterStation.isEmpty()) {
            call.reads(station);
            call.writes(deadLetterStation);
        }
    }

    private static void attachesDeadLetterStation(Call call) {
        orAll(call.texts("station_names")).forEach(station -> sets(call, station, call.text("name")));
    }

    private static void resetsGroups(Call call) {
        orAll(call.member("groups")
                        .valueStream()
                        .map(group -> group.path("station").stringValue(Call.ALL))
                        .toList())
                .forEach(call::writes);
    }

    private static void tags(Call call) {
        if (call.text("entity_type").equals("user")) {
            call.manages();
        }
        call.writes(call.text("entity_name"));
    }

    private void undoes(Call call) {
        List<String> touched = orAll(undos.touches(number(call.path("id"))));
        call.demand(touched.stream().allMatch(call.rights()::mayWrite), "write to everything that this undo affects");
    }

    private void readsMessageOrLetter(Call call) {
        if (call.query("is_dls").equals("true")) {
            readsLetters(call, List.of(call.query("message_id")));
        } else {
            call.reads(call.query("station_name"));
        }
    }

    private void readsLetters(Call call, List<String> ids) {
        call.demand(
                stationsOf(ids).stream().allMatch(call.rights()::mayRead),
                "read these dead letters, or one of them no longer exists");
    }

    private void changesLetters(Call call, List<String> ids, String station) {
        changesLettersOf(call, ids.isEmpty() ? List.of(station) : stationsOf(ids));
    }

    /// What is in a letter shows in another station, in what an edit says of it, and in whether a search finds it.
    private static void changesLettersOf(Call call, Collection<String> stations) {
        call.demand(
                stations.stream().allMatch(call.rights()::mayWrite),
                "change these dead letters, or one of them no longer exists");
        String target = call.text("toStation");
        boolean leaves = !target.isEmpty() && !target.equals(JobRequest.HOME);
        if (leaves) {
            call.writes(target);
        }
        if (leaves || !call.member("edits").isEmpty() || !call.text("text").isEmpty()) {
            stations.forEach(call::reads);
        }
    }

    /// A letter that is not there may be anybody's by the time a job comes to it.
    private List<String> stationsOf(List<String> ids) {
        List<Long> numbers = ids.stream().map(Rules::number).toList();
        Map<Long, String> stations = metadata.deadLetters().stations(numbers);
        return orAll(numbers.stream()
                .map(id -> stations.getOrDefault(id, Call.ALL))
                .distinct()
                .toList());
    }

    private void readsJob(Call call, String id) {
        call.demand(call.rights().readsAll() || isOwnJob(call, id), "view the jobs of other users");
    }

    /// As if he started it now, with the letters that are left: his role may be narrower than it was.
    private void changesJob(Call call) {
        readsJob(call, call.path("id"));
        metadata.jobs().request(number(call.path("id"))).map(ResendKind::asked).ifPresent(asked -> {
            Call start = call.withBody(asked);
            List<Long> ids = asked.ids() == null ? List.of() : asked.ids();
            Collection<String> left = metadata.deadLetters().stations(ids).values();
            changesLettersOf(start, left.isEmpty() ? List.of(start.text("station")) : left);
        });
    }

    private boolean isOwnJob(Call call, String id) {
        return metadata.jobs()
                .byId(number(id))
                .filter(job -> job.user().equals(call.rights().user()))
                .isPresent();
    }

    private static void triesSchema(Call call) {
        if (!call.text("station").isEmpty()) {
            call.reads(call.text("station"));
        }
    }

    /// One call takes them off their stations first, the other names those in its refusal.
    private void removesSchemas(Call call, List<String> schemas) {
        for (String schema : orAll(schemas)) {
            call.writes(schema);
            call.demand(
                    attached.having(schema.toLowerCase(Locale.ROOT)).stream().allMatch(call.rights()::mayWrite),
                    "write to every station that uses schema " + schema);
        }
    }

    private static List<String> orAll(List<String> names) {
        return names.isEmpty() ? List.of(Call.ALL) : names;
    }

    /// -1, which nothing has, for what is none.
    private static long number(String text) {
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException _) {
            return -1;
        }
    }
}
