package dev.stationmaster.gateway.rest;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.stationmaster.engine.input.InvalidInputException;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.auth.Session;
import dev.stationmaster.gateway.broker.BrokerException.Kind;
import dev.stationmaster.gateway.broker.PubAck;
import dev.stationmaster.gateway.broker.TimingHeaders;
import dev.stationmaster.gateway.contract.MessageTiming;
import dev.stationmaster.gateway.endpoint.Parameter;
import dev.stationmaster.gateway.http.Request;
import dev.stationmaster.gateway.http.Response;
import dev.stationmaster.gateway.produce.MisfitException;
import dev.stationmaster.gateway.produce.Produce;
import dev.stationmaster.gateway.produce.ProduceBatch;
import dev.stationmaster.gateway.sdk.Name;
import dev.stationmaster.gateway.sdk.PartitionChoice;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// `/stations/{station}/produce/single` and `…/batch`.
final class ProduceRoutes {
    static final Parameter[] PARAMETERS = {
        Parameter.text("partition_key")
                .means(
                        "Partition key. Messages with the same key go to the same partition. Alternative: header X-Memphis-Partition-Key"),
        Parameter.text("partition_number")
                .means("Partition to produce to. Alternative: header X-Memphis-Partition-Number"),
        Parameter.text("delay").means("Publish after this duration, such as `10m`"),
        Parameter.text("at").means("Publish at this time, such as `2030-01-01T09:00:00Z`"),
        Parameter.text("every").means("Publish repeatedly at this interval, such as `1h`"),
        Parameter.text("cron").means("Publish repeatedly by this cron expression, such as `0 9 * * mon-fri`"),
        Parameter.text("time_zone").means("Time zone of `at` and `cron`, such as `Europe/Berlin`; UTC by default"),
        Parameter.text("ttl").means("Delete the message this long after it is published, such as `1h`"),
        Parameter.header("msg-id", "Message ID for deduplication. Alternative: header Idempotency-Key"),
        Parameter.header("X-Memphis-Async", "If `true`, respond without waiting for the message to be stored")
    };

    static final Parameter.Text OUTCOMES =
            Parameter.oneOf("outcomes", "true", "false").means("If `true`, report the outcome of each message");

    private static final TimingHeaders TIMING = new TimingHeaders(ZoneOffset.UTC, option -> option.replace('-', '_'));

    /// Body of a batch that did not go through whole: the older and the documented shape in one.
    record BatchOutcome(boolean success, List<String> error, List<String> errors, int sent, int fail) {}

    /// The same for who asks with `outcomes=true` what became of each message.
    record DetailedOutcome(
            boolean success, @Nullable List<String> error, int sent, int fail, List<ElementOutcome> outcomes) {}

    /// @param status as the message would have got it alone
    /// @param rule of the station's schema that it breaks, and `field` where it does
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record ElementOutcome(
            int status,
            @Nullable Boolean duplicate,
            @Nullable String error,
            @Nullable String rule,
            @Nullable String field) {}

    private final MessageHeaders headers;
    private final Produce produce;
    private final ProduceBatch batch;

    ProduceRoutes(Produce produce, MessageHeaders headers) {
        this.headers = headers;
        this.produce = produce;
        this.batch = new ProduceBatch(produce);
    }

    Response single(Session session, Request request) {
        checkType(ContentTypes.isForSingle(contentType(request)));
        Produce.Order order = order(request);
        if (request.headers().first("X-Memphis-Async").orElse("").equalsIgnoreCase("true") && !isTimed(order)) {
            produce.withoutAck(session, order, request.body());
            return Answers.SUCCESS;
        }
        PubAck ack = produce.single(session, order, request.body());
        return ack.duplicate() ? Answers.SUCCESS.with("X-Memphis-Duplicate", "true") : Answers.SUCCESS;
    }

    /// The brokers validate a timing, so only their response tells whether it is valid.
    private static boolean isTimed(Produce.Order order) {
        return order.headers().stream()
                .map(Map.Entry::getKey)
                .anyMatch(name -> name.equals(TimingHeaders.SCHEDULE) || name.equals(TimingHeaders.TTL));
    }

    Response batch(Session session, Request request) {
        checkType(ContentTypes.isForBatch(contentType(request)));
        Produce.Order order = order(request);
        ProduceBatch.Result result;
        try {
            result = batch.batch(session, order, request.body());
        } catch (ProduceBatch.MalformedBatchException e) {
            return Answers.error(400, String.valueOf(e.getMessage()));
        }
        int status = result.worst().map(Answers::statusOf).orElse(result.failed() == 0 ? 200 : Answers.MISFIT);
        List<String> texts = result.errors().stream().map(Answers::memphis).toList();
        if (OUTCOMES.of(request).equals("true")) {
            return Response.json(status, Json.bytes(detailed(result, texts)));
        }
        if (result.failed() == 0) {
            return Answers.SUCCESS;
        }
        return Response.json(status, Json.bytes(new BatchOutcome(false, texts, texts, result.sent(), result.failed())));
    }

    private static DetailedOutcome detailed(ProduceBatch.Result result, List<String> texts) {
        boolean isWhole = result.failed() == 0;
        return new DetailedOutcome(
                isWhole,
                isWhole ? null : texts,
                result.sent(),
                result.failed(),
                result.outcomes().stream().map(ProduceRoutes::outcome).toList());
    }

    private static ElementOutcome outcome(ProduceBatch.Outcome outcome) {
        return switch (outcome) {
            case ProduceBatch.Outcome.Stored(boolean duplicate) ->
                new ElementOutcome(200, duplicate ? true : null, null, null, null);
            case ProduceBatch.Outcome.Failed(Kind kind, String text) ->
                new ElementOutcome(Answers.statusOf(kind), null, Answers.memphis(text), null, null);
            case ProduceBatch.Outcome.Misfit(MisfitException why) ->
                new ElementOutcome(
                        Answers.MISFIT,
                        null,
                        Answers.memphis(why.text()),
                        why.violation().rule(),
                        why.violation().field());
        };
    }

    private static void checkType(boolean fits) {
        if (!fits) {
            throw new RestException(Answers.error(415, "unsupported content type"));
        }
    }

    private static String contentType(Request request) {
        return request.headers().first("Content-Type").orElse("");
    }

    private Produce.Order order(Request request) {
        return new Produce.Order(
                Name.ofStation(request.pathValue("station")),
                messageHeaders(request),
                MessageHeaders.messageId(request.headers()),
                choice(request));
    }

    private List<Map.Entry<String, String>> messageHeaders(Request request) {
        MessageTiming timing = TimingQuery.read(request);
        try {
            return TIMING.append(headers.of(request.headers()), timing, Instant.now());
        } catch (InvalidInputException e) {
            throw Refusal.invalid(String.valueOf(e.getMessage()));
        }
    }

    private static PartitionChoice choice(Request request) {
        Optional<String> key = request.query("partition_key").or(() -> given(request, "X-Memphis-Partition-Key"));
        Optional<String> number =
                request.query("partition_number").or(() -> given(request, "X-Memphis-Partition-Number"));
        if (key.isPresent() && number.isPresent()) {
            throw Refusal.invalid("partition_key and partition_number cannot be used together");
        }
        if (number.isPresent()) {
            try {
                return new PartitionChoice.Chosen(Integer.parseInt(number.get()));
            } catch (NumberFormatException _) {
                throw Refusal.invalid("partition_number " + number.get() + " is not a number");
            }
        }
        return key.<PartitionChoice>map(PartitionChoice.Key::new).orElseGet(PartitionChoice.RoundRobin::new);
    }

    private static Optional<String> given(Request request, String header) {
        return request.headers().first(header).filter(value -> !value.isEmpty());
    }
}
