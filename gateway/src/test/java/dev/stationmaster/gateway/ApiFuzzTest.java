package dev.stationmaster.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.gateway.auth.AdminTokensAt;
import dev.stationmaster.gateway.auth.Tokens;
import dev.stationmaster.gateway.broker.Credentials;
import dev.stationmaster.testing.IntegrationTest;
import dev.stationmaster.testing.TestRun;
import java.io.IOException;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// Calls whatever the documents name, with what they ask for, with its edges, and with what it is not. No call may
/// fail,
/// show what it is made of, or hang; what is refused is refused in the form that the document says.
@IntegrationTest
class ApiFuzzTest {
    private static final int REQUESTS = TestRun.repetitions(400, 40_000);
    private static final int ROUND = 2000;
    private static final long SEED = TestRun.seed();
    private static final List<String> INSIDES =
            List.of("Exception", "\tat ", "java.", "dev.stationmaster", "tools.jackson", "io.netty", "Optional[");
    private static final List<String> TEXTS = List.of(
            "",
            "Orders",
            "a.b",
            "-x",
            "$1",
            "*",
            ">",
            "a b",
            "null",
            "true",
            "0",
            "-1",
            "99999999999",
            "1e3",
            "%",
            "../..",
            "\"",
            "\\",
            "<b>",
            "ü€😀",
            "\u0000",
            "\r\n",
            "\uD800",
            "x".repeat(129),
            "y".repeat(3000));
    private static final List<Long> NUMBERS =
            List.of(0L, 1L, -1L, 2L, 100L, 5000L, 10_001L, 1L << 31, Long.MAX_VALUE, Long.MIN_VALUE);
    private static final List<String> NO_NUMBERS =
            List.of("1.5", "1e400", "123456789012345678901234567890", "\"7\"", "true", "null", "[]", "{}", "[[1]]");
    private static final List<String> NO_OBJECTS = List.of(
            "",
            " ",
            "{",
            "null",
            "[]",
            "7",
            "\"x\"",
            "{\"name\":",
            "{}{}",
            "\u0000",
            "[".repeat(3000),
            "{\"a\":1,\"a\":2}");

    private record Operation(String url, String method, String path, JsonNode json, JsonNode document) {}

    private static RunningGateway gateway;
    private static List<Operation> operations;

    @BeforeAll
    static void start() throws IOException {
        gateway = new RunningGateway();
        gateway.brokers.station("orders", 2);
        operations = new ArrayList<>();
        operations.addAll(operations(gateway.rest()));
        operations.addAll(operations(gateway.api()));
    }

    @AfterAll
    static void stop() {
        gateway.close();
    }

    private static List<Operation> operations(String url) {
        JsonNode document = RunningGateway.json(RunningGateway.get(url + "/openapi.json"));
        List<Operation> found = new ArrayList<>();
        document.path("paths")
                .properties()
                .forEach(path -> path.getValue().properties().forEach(method -> {
                    // Streams of events never end, and who logs out cannot call anything else.
                    if (!path.getKey().equals("/auth/logout")
                            && !method.getValue()
                                    .path("responses")
                                    .path("200")
                                    .path("content")
                                    .has("text/event-stream")) {
                        found.add(new Operation(
                                url,
                                method.getKey().toUpperCase(Locale.ROOT),
                                path.getKey(),
                                method.getValue(),
                                document));
                    }
                }));
        return found;
    }

    private static IntStream rounds() {
        return IntStream.iterate(0, first -> first < REQUESTS, first -> first + ROUND);
    }

    /// In rounds: one test that runs for minutes is taken for a standstill.
    @ParameterizedTest
    @MethodSource("rounds")
    void whateverIsSentIsAnsweredInGoodOrder(int first) {
        int end = Math.min(REQUESTS, first + ROUND);
        String[] tokens = {"", ""};
        int done = 0;
        for (int i = first; i < end; i++) {
            if (i % 1000 == 0) {
                gateway.brokers.station("orders", 2);
                tokens[0] = new Tokens(RunningGateway.SECRET, RunningGateway.REFRESH_SECRET, Clock.systemUTC())
                        .issue(new Credentials("root", "memphis", "", 1), Duration.ofHours(1), Duration.ofHours(1))
                        .jwt();
                tokens[1] = AdminTokensAt.rootAt(
                        gateway.metadata.users(), Instant.now(), RunningGateway.SECRET, RunningGateway.REFRESH_SECRET);
            }
            Random random = new Random(SEED + i);
            // The first numbers of neighbouring seeds are alike.
            random.nextLong();
            Operation operation = operations.get(random.nextInt(operations.size()));
            int status = call(operation, tokens[operation.url().equals(gateway.rest()) ? 0 : 1], random, SEED + i);
            done += status == 200 ? 1 : 0;
        }
        assertThat(done).as("calls that did what was asked").isGreaterThan((end - first) / 10);
    }

    private static int call(Operation operation, String token, Random random, long seed) {
        String url = operation.url() + target(operation, random);
        List<String> headers = new ArrayList<>(List.of("Authorization", "Bearer " + token));
        String body = "";
        JsonNode content = operation.json().path("requestBody").path("content");
        if (!content.isEmpty()) {
            List<String> types = new ArrayList<>(content.propertyNames());
            String type = types.get(random.nextInt(types.size()));
            headers.addAll(List.of("Content-Type", type.replace('*', 'x')));
            body = random.nextInt(8) == 0
                    ? any(NO_OBJECTS, random)
                    : value(content.path(type).path("schema"), operation.document(), random);
        }
        String call = "seed " + seed + ": " + operation.method() + " " + url + " " + body;
        HttpResponse<String> answer;
        try {
            answer = RunningGateway.call(operation.method(), url, body, headers.toArray(String[]::new));
        } catch (IllegalStateException | AssertionError e) {
            throw new AssertionError(call, e);
        }
        // The fake brokers have no monitoring port, so 503 is correct for a valid request about one connection.
        if (operation.path().contains("/connections") && answer.body().contains("Node 1 is not responding")) {
            assertThat(answer.statusCode()).as(call).isEqualTo(503);
        } else if (answer.statusCode() != 501
                || !operation.json().path("responses").has("501")) {
            assertThat(answer.statusCode()).as(call + ": " + answer.body()).isLessThan(500);
        }
        if (!operation.json().path("security").isEmpty()) {
            assertThat(answer.statusCode()).as(call).isNotEqualTo(401);
        }
        assertThat(answer.body()).as(call).doesNotContain(INSIDES);
        return answer.statusCode();
    }

    private static String target(Operation operation, Random random) {
        String path = operation.path();
        StringBuilder query = new StringBuilder();
        for (JsonNode parameter : operation.json().path("parameters")) {
            String name = parameter.path("name").asString();
            String value = parameter(parameter.path("schema"), random);
            if (parameter.path("in").asString().equals("path")) {
                // A part without a letter would be another path.
                path = path.replace("{" + name + "}", encoded(value.isEmpty() ? "orders" : value));
            } else if (parameter.path("in").asString().equals("query") && random.nextInt(3) > 0) {
                query.append(query.isEmpty() ? "?" : "&")
                        .append(name)
                        .append('=')
                        .append(encoded(value));
            }
        }
        return path + query;
    }

    private static String parameter(JsonNode schema, Random random) {
        if (random.nextInt(4) == 0) {
            return word(random);
        }
        if (schema.path("type").asString().equals("integer")) {
            return number(schema, random);
        }
        return schema.has("enum") ? any(schema.path("enum"), random).asString() : word(random);
    }

    private static String number(JsonNode schema, Random random) {
        return switch (random.nextInt(6)) {
            case 0 -> schema.path("minimum").asString("0");
            case 1 -> schema.path("maximum").asString("0");
            case 2 -> schema.path("default").asString("0");
            case 3 -> any(NUMBERS, random).toString();
            default -> Integer.toString(1 + random.nextInt(3));
        };
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    /// JSON of the kind that the schema asks for; one value in ten is of another.
    private static String value(JsonNode schema, JsonNode document, Random random) {
        if (schema.has("$ref")) {
            return value(document.at(schema.path("$ref").asString().substring(1)), document, random);
        }
        if (random.nextInt(10) == 0) {
            return any(NO_NUMBERS, random);
        }
        JsonNode type = schema.path("type");
        String name = type.isArray() ? any(type, random).asString() : type.asString("");
        return switch (name) {
            case "object" -> object(schema, document, random);
            case "array" -> {
                List<String> items = new ArrayList<>();
                for (int i = random.nextInt(4); i > 0; i--) {
                    items.add(value(schema.path("items"), document, random));
                }
                yield "[" + String.join(",", items) + "]";
            }
            case "integer", "number" -> number(schema, random);
            case "boolean" -> Boolean.toString(random.nextBoolean());
            case "null" -> "null";
            default -> text(word(random));
        };
    }

    private static String object(JsonNode schema, JsonNode document, Random random) {
        List<String> members = new ArrayList<>();
        schema.path("properties").properties().forEach(member -> {
            String name = member.getKey();
            if (name.equals("batch_max_wait_time_ms")) {
                // Or each call would wait for messages that nobody sends.
                members.add("\"" + name + "\":1");
            } else if (random.nextInt(5) > 0) {
                members.add("\"" + name + "\":" + value(member.getValue(), document, random));
            }
        });
        if (schema.path("additionalProperties").isObject()) {
            members.add(text(word(random)) + ":" + value(schema.path("additionalProperties"), document, random));
        }
        return "{" + String.join(",", members) + "}";
    }

    private static String text(String text) {
        ObjectNode holder = JsonNodeFactory.instance.objectNode().put("x", text);
        return holder.get("x").toString();
    }

    /// Often the name of the station that is there.
    private static String word(Random random) {
        return random.nextBoolean() ? "orders" : any(TEXTS, random);
    }

    private static <T> T any(List<T> list, Random random) {
        return list.get(random.nextInt(list.size()));
    }

    private static JsonNode any(JsonNode list, Random random) {
        return list.get(random.nextInt(list.size()));
    }
}
