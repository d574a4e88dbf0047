package dev.stationmaster.engine.amqp;

import dev.stationmaster.engine.amqpcodec.FieldTable;
import dev.stationmaster.engine.amqpcodec.FieldValue;
import java.util.Base64;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// The fields of a queue's record in the [TopologyFormat]. Version 1 has a field for each argument that it knows, and
/// stands for [Queue.Kind#UNMIGRATED]. Version 2 has `kind`, and `arguments` as an AMQP table in Base64.
final class QueueFormat {
    private QueueFormat() {}

    static ObjectNode write(Queue queue, ObjectNode json) {
        QueueArguments arguments = queue.settings().arguments();
        json.put("name", queue.name())
                .put("station", queue.station())
                .put("group", queue.group())
                .put("group_only", queue.address().isGroupOnly())
                .put("station_id", queue.stationId())
                .put("state", queue.state().name().toLowerCase(Locale.ROOT))
                .put("user", queue.declarer().user())
                .put("connection", queue.declarer().connection())
                .put("process", queue.declarer().process())
                .put("durable", queue.settings().isDurable())
                .put("exclusive", queue.settings().isExclusive())
                .put("auto_delete", queue.settings().isAutoDelete());
        if (queue.kind() != Queue.Kind.UNMIGRATED) {
            return json.put("version", TopologyFormat.EXTENDED_VERSION)
                    .put("kind", queue.kind().name().toLowerCase(Locale.ROOT))
                    .put(
                            "arguments",
                            Base64.getEncoder()
                                    .encodeToString(arguments.toTable().encode()));
        }
        json.put("message_ttl_ms", arguments.policy().ttlMillis())
                .put("expires_ms", arguments.expiresMillis())
                .put("max_length", arguments.policy().lengthMax())
                .put("delivery_limit", arguments.deliveryLimit());
        arguments.deadLetterExchange().ifPresent(name -> json.put("dead_letter_exchange", name));
        arguments.deadLetterRoutingKey().ifPresent(key -> json.put("dead_letter_routing_key", key));
        return json;
    }

    static Queue read(JsonNode json, long revision) {
        Queue.Kind kind = Queue.Kind.valueOf(
                json.path("kind").asString(Queue.Kind.UNMIGRATED.name()).toUpperCase(Locale.ROOT));
        FieldTable arguments = kind == Queue.Kind.UNMIGRATED
                ? argumentsOfVersion1(json)
                : FieldTable.parse(
                        Base64.getDecoder().decode(json.required("arguments").asString()));
        return new Queue(
                json.required("name").asString(),
                new QueueAddress(
                        json.required("station").asString(),
                        json.required("group").asString(),
                        json.path("group_only").asBoolean(false)),
                new QueueSettings(
                        json.path("durable").asBoolean(false),
                        json.path("exclusive").asBoolean(false),
                        json.path("auto_delete").asBoolean(false),
                        QueueArguments.parse(arguments)),
                kind,
                new Queue.Declarer(
                        TopologyFormat.readUsers(json),
                        json.required("connection").asString(),
                        json.required("process").asString()),
                Queue.State.valueOf(json.required("state").asString().toUpperCase(Locale.ROOT)),
                json.path("station_id").asLong(Queue.NOT_OWNED),
                revision);
    }

    private static FieldTable argumentsOfVersion1(JsonNode json) {
        Map<String, FieldValue> fields = new TreeMap<>();
        Map.of(
                        "message_ttl_ms", QueueArguments.MESSAGE_TTL,
                        "expires_ms", QueueArguments.EXPIRES,
                        "max_length", QueueArguments.MAX_LENGTH,
                        "delivery_limit", QueueArguments.DELIVERY_LIMIT)
                .forEach((field, argument) -> {
                    if (json.path(field).asLong(-1) >= 0) {
                        fields.put(argument, FieldValue.of(json.path(field).asLong()));
                    }
                });
        Map.of("dead_letter_exchange", QueueArguments.EXCHANGE, "dead_letter_routing_key", QueueArguments.ROUTING_KEY)
                .forEach((field, argument) ->
                        json.optional(field).ifPresent(name -> fields.put(argument, FieldValue.of(name.asString()))));
        return new FieldTable(fields);
    }
}
