package dev.stationmaster.desktop.e2e;

import dev.stationmaster.desktop.link.ApiClient;
import dev.stationmaster.desktop.link.BucketLink;
import dev.stationmaster.desktop.link.HttpBucketLink;
import dev.stationmaster.gateway.api.BucketEndpoints;
import dev.stationmaster.gateway.api.DeadLetterEndpoints;
import dev.stationmaster.gateway.api.MessageEndpoints;
import dev.stationmaster.gateway.api.NotificationEndpoints;
import dev.stationmaster.gateway.api.SchemaEndpoints;
import dev.stationmaster.gateway.api.StationEndpoints;
import dev.stationmaster.gateway.contract.BucketKind;
import dev.stationmaster.gateway.contract.BucketRequest;
import dev.stationmaster.gateway.contract.KeyUpdate;
import dev.stationmaster.gateway.contract.LetterSelection;
import dev.stationmaster.gateway.contract.MessageTiming;
import dev.stationmaster.gateway.contract.NotificationRequest;
import dev.stationmaster.gateway.contract.ProduceRequest;
import dev.stationmaster.gateway.contract.SchemaRequest;
import dev.stationmaster.gateway.contract.StationChange;
import dev.stationmaster.gateway.contract.StationRequest;
import dev.stationmaster.gateway.contract.StationSchema;
import dev.stationmaster.gateway.endpoint.ApiCall;
import dev.stationmaster.metadata.Client;
import dev.stationmaster.metadata.ClientType;
import dev.stationmaster.metadata.ConsumerMember;
import dev.stationmaster.metadata.DeadLetterStore;
import dev.stationmaster.metadata.Job;
import dev.stationmaster.metadata.JobStore;
import dev.stationmaster.metadata.MetadataStores;
import dev.stationmaster.metadata.Permissions;
import dev.stationmaster.metadata.Producer;
import dev.stationmaster.metadata.RowRetention;
import dev.stationmaster.metadata.SchemaVersion;
import dev.stationmaster.metadata.TagStore;
import dev.stationmaster.metadata.User;
import io.nats.client.Connection;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// What a row of the [HttpMatrix] is tried on: each thing is made when its `$word` is first asked for. Confined to one
/// thread.
final class MatrixScene {
    private static final AtomicInteger NUMBERS = new AtomicInteger(100);
    private static final String TEXT = "m1";

    /// How root makes things, and looks at them past the gateway.
    record Tools(ApiClient api, Connection client, MetadataStores stores, String webhookUrl) {}

    private final Tools tools;
    private final MetadataStores stores;
    private final int number = NUMBERS.incrementAndGet();
    private final String name = "m-" + number;
    private final String schema = "m-s" + number;
    private final Map<String, String> made = new HashMap<>();

    MatrixScene(Tools tools) {
        this.tools = tools;
        this.stores = tools.stores();
    }

    String get(String word) {
        if (!made.containsKey(word)) {
            made.put(word, make(word).toString());
        }
        return made.get(word);
    }

    private Object make(String word) {
        return switch (word) {
            case "text" -> TEXT;
            case "base64" -> Base64.getEncoder().encodeToString(TEXT.getBytes(StandardCharsets.UTF_8));
            case "hex" -> HexFormat.of().formatHex(TEXT.getBytes(StandardCharsets.UTF_8));
            case "webhook" -> tools.webhookUrl();
            case "hours" -> number;
            case "letter" -> {
                // Somebody has to hear what is sent again.
                tools.client().subscribe("$memphis_dls_" + name + "." + get("group"));
                yield ResendTest.makeLetters(stores.deadLetters(), name, get("group"), 1)
                        .getFirst();
            }
            case "undo" ->
                post(DeadLetterEndpoints.DROP.call(), LetterSelection.ofIds(List.of(Long.valueOf(get("letter")))))
                        .get("undo");
            case "group" -> {
                String stream = get("station") + "$1";
                ask(
                        "$JS.API.CONSUMER.DURABLE.CREATE." + stream + ".billing",
                        Map.of(
                                "stream_name",
                                stream,
                                "config",
                                Map.of("durable_name", "billing", "ack_policy", "explicit")));
                yield "billing";
            }
            case "schema" -> {
                post(SchemaEndpoints.SAVE.call(), new SchemaRequest(schema, "avro", "\"int\"", null, null, null));
                post(SchemaEndpoints.SAVE.call(), new SchemaRequest(schema, "avro", "\"long\"", null, null, null));
                yield schema;
            }
            case "job" -> {
                long job = stores.jobs()
                        .create(new JobStore.NewJob("none", name, "", 0, 1, "root"))
                        .id();
                stores.jobs().move(job, Set.of(Job.State.values()), Job.State.PAUSED);
                yield job;
            }
            default -> {
                makeNamed(word);
                yield name;
            }
        };
    }

    private void makeNamed(String word) {
        switch (word) {
            case "new" -> {}
            case "bucket" -> {
                post(BucketEndpoints.CREATE_KV.call(), new BucketRequest(name, null, null));
                post(BucketEndpoints.PUT_KEY.call(name, "1"), new KeyUpdate(get("base64"), null));
            }
            case "store" -> {
                post(BucketEndpoints.CREATE_STORE.call(), new BucketRequest(name, null, null));
                new HttpBucketLink(tools.api())
                        .upload(new BucketLink.Upload(
                                name,
                                "file",
                                "",
                                false,
                                () -> new ByteArrayInputStream(TEXT.getBytes(StandardCharsets.UTF_8))));
            }
            case "served" -> {
                Client client = new Client(
                        get("station"),
                        "served",
                        ClientType.APPLICATION,
                        name,
                        name,
                        "go",
                        4,
                        1,
                        false,
                        List.of(1),
                        Instant.now(),
                        Instant.now());
                stores.producers().add(Producer.of(client));
                stores.consumers().add(new ConsumerMember(0, client, "billing", 30_000, 10, 1, -1));
            }
            case "station" -> {
                post(StationEndpoints.CREATE.call(), StationRequest.named(name));
                post(MessageEndpoints.PRODUCE.call(name), new ProduceRequest(null, TEXT, null, null));
            }
            case "scheduled" -> {
                MessageTiming daily = new MessageTiming(null, null, "24h", null, null, null);
                post(
                        MessageEndpoints.PRODUCE.call(get("station")),
                        new ProduceRequest(null, TEXT, null, null, null, null, null, null, daily));
            }
            case "copying" -> post(StationEndpoints.UPDATE.call(get("station")), StationChange.ofDlsStation("other"));
            case "checked" -> post(SchemaEndpoints.ATTACH.call(get("station")), new StationSchema(get("schema"), null));
            case "tag" ->
                post(
                        StationEndpoints.UPDATE.call(get("station")),
                        Product.JSON.convertValue(Map.of("addTags", List.of(name)), StationChange.class));
            case "notified" ->
                post(
                        NotificationEndpoints.SAVE.call(),
                        new NotificationRequest(name, get("webhook"), null, null, null, null, null, null));
            case "user" ->
                stores.users()
                        .create(User.create(name, User.UserType.APPLICATION, "")
                                .withPermissions(
                                        Optional.of(new Permissions(List.of(), List.of(), List.of(), List.of()))));
            default -> throw new IllegalArgumentException("nobody said what $" + word + " is");
        }
    }

    /// All that brokers and database hold of it.
    Map<String, Object> state() {
        Map<String, Object> state = new TreeMap<>();
        state.put("station", ask("$SM.API.STATIONS", Map.of("name", name)));
        state.put(
                "messages", ask("$JS.API.STREAM.INFO." + name + "$1", Map.of()).at("/state/messages"));
        for (BucketKind kind : BucketKind.values()) {
            JsonNode info = ask("$JS.API.STREAM.INFO." + kind.stream(name), Map.of());
            state.put(kind.word(), List.of(info.at("/state/last_seq"), info.at("/config/max_bytes")));
        }
        JsonNode group = ask("$JS.API.CONSUMER.INFO." + name + "$1.billing", Map.of());
        state.put("group", List.of(group.path("config"), group.path("num_pending")));
        state.put(
                "letters",
                stores.deadLetters().list(DeadLetterStore.Filter.ofStation(name, 10, 0)).stream()
                        .map(letter -> letter.resent().times())
                        .toList());
        state.put(
                "schemas",
                Stream.of(name, schema)
                        .flatMap(one -> stores.schemas().byName(one).stream())
                        .flatMap(one -> one.versions().stream())
                        .map(SchemaVersion::active)
                        .toList());
        state.put("user", stores.users().byName(name));
        state.put("tags", stores.tags().of(TagStore.Kind.STATION, name));
        state.put("tag", stores.tags().all().stream().anyMatch(tag -> tag.name().equals(name)));
        Map<String, String> settings = stores.settings().all();
        state.put(
                "settings",
                settings.keySet().stream().filter(key -> key.endsWith(name)).count());
        state.put("hours", String.valueOf(number).equals(settings.get(RowRetention.DEAD_LETTER_HOURS)));
        if (made.containsKey("job")) {
            state.put("job", stores.jobs().byId(Long.parseLong(get("job"))).map(Job::state));
        }
        return state;
    }

    private <B> JsonNode post(ApiCall<B, ?> call, B body) {
        return tools.api().json(call.body(body));
    }

    private JsonNode ask(String subject, Object body) {
        return Product.JSON.readTree(tools.client()
                .requestWithTimeout(subject, Product.JSON.writeValueAsBytes(body), HttpLogin.PATIENCE)
                .join()
                .getData());
    }
}
