package dev.stationmaster.gateway.rest;

import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.auth.AckTokens;
import dev.stationmaster.gateway.auth.Session;
import dev.stationmaster.gateway.broker.BrokerException;
import dev.stationmaster.gateway.broker.Delivery;
import dev.stationmaster.gateway.consume.Consume;
import dev.stationmaster.gateway.consume.Consume.Settling;
import dev.stationmaster.gateway.http.Request;
import dev.stationmaster.gateway.http.Response;
import dev.stationmaster.gateway.sdk.Name;
import dev.stationmaster.gateway.sdk.PartitionChoice;
import dev.stationmaster.gateway.sdk.ResentLetters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;

/// `/stations/{station}/consume/batch` and `…/ack`.
final class ConsumeRoutes {
    private static final int BATCH_DEFAULT = 10;
    private static final int BATCH_MAX = 5000;
    private static final long WAIT_MILLIS_DEFAULT = 5000;
    private static final long WAIT_MILLIS_MIN = 100;
    private static final String GROUP = "rest-gateway";
    private static final int LARGE = 1024 * 1024;

    /// What is asked for, and how it shall look.
    private record Asked(Consume.Order order, boolean isBase64, boolean hasMetadata) {}

    /// @param unsettled tokens that the brokers did not confirm; they can be sent again
    record AckOutcome(boolean success, String error, List<String> unsettled) {}

    private final Consume consume;
    private final AckTokens tokens;
    private final Duration waitMax;
    private final ReentrantLock large = new ReentrantLock();

    ConsumeRoutes(Consume consume, AckTokens tokens, Duration waitMax) {
        this.consume = consume;
        this.tokens = tokens;
        this.waitMax = waitMax;
    }

    Response batch(Session session, Request request) throws InterruptedException {
        Fields body = body(request);
        Name station = Name.ofStation(request.pathValue("station"));
        String consumerName = body.text("consumer_name");
        if (consumerName.isEmpty()) {
            return Answers.error(400, "Consumer name is required");
        }
        long batchSize = orIfZero(body.number("batch_size"), BATCH_DEFAULT);
        if (batchSize < 1 || batchSize > BATCH_MAX) {
            return Answers.error(400, "Batch size can not be greater than 5000 or less than 1: got " + batchSize);
        }
        long wait = Math.clamp(
                orIfZero(body.number("batch_max_wait_time_ms"), WAIT_MILLIS_DEFAULT),
                WAIT_MILLIS_MIN,
                waitMax.toMillis());
        String group = body.text("consumer_group");
        boolean isManual = isOther("ack", body.text("ack"), "auto", "manual");
        Consume.Order order = new Consume.Order(
                station,
                Name.of("Consumer", consumerName),
                Name.of("Consumer", group.isEmpty() ? GROUP : group + "-" + GROUP),
                choice(body),
                (int) batchSize,
                Duration.ofMillis(wait),
                isManual ? Settling.BY_CALLER : Settling.AT_ONCE);
        Asked asked =
                new Asked(order, isOther("encoding", body.text("encoding"), "text", "base64"), body.flag("metadata"));
        return answer(session, asked, consume.batch(session, order, request::isCallerGone));
    }

    private static PartitionChoice choice(Fields body) {
        String key = body.text("partition_key");
        long number = body.number("partition_number");
        if (!key.isEmpty() && number != 0) {
            throw Refusal.invalid("partition_key and partition_number cannot be used together");
        }
        if (number != 0) {
            return new PartitionChoice.Chosen(Math.clamp(number, -1, Integer.MAX_VALUE));
        }
        return key.isEmpty() ? new PartitionChoice.RoundRobin() : new PartitionChoice.Key(key);
    }

    private static long orIfZero(long value, long otherwise) {
        return value == 0 ? otherwise : value;
    }

    /// Text takes several times the bytes of its payload while it is made; large answers are made one at a
    /// time.
    private Response answer(Session session, Asked asked, List<Delivery> deliveries) {
        long bytes = deliveries.stream()
                .mapToLong(delivery -> delivery.payload().length)
                .sum();
        if (bytes < LARGE) {
            return json(session, asked, deliveries);
        }
        large.lock();
        try {
            return json(session, asked, deliveries);
        } finally {
            large.unlock();
        }
    }

    private Response json(Session session, Asked asked, List<Delivery> deliveries) {
        return Response.json(
                200,
                Json.bytes(deliveries.stream()
                        .map(delivery -> consumed(session, asked, delivery))
                        .toList()));
    }

    private Consumed consumed(Session session, Asked asked, Delivery delivery) {
        Consumed consumed = Consumed.of(delivery.payload(), asked.isBase64, delivery.headers());
        // A dead letter that was sent again stands nowhere in the station.
        if (asked.hasMetadata && !ResentLetters.isLetter(delivery.ackSubject())) {
            String stream = delivery.stream();
            int partition = Integer.parseInt(stream.substring(stream.lastIndexOf('$') + 1));
            consumed = consumed.at(partition, delivery.sequence(), delivery.storedNanos());
        }
        return asked.order.settling() == Settling.BY_CALLER
                ? consumed.settledBy(
                        tokens.issue(session.username(), asked.order.station().internal(), delivery.ackSubject()))
                : consumed;
    }

    /// Settles what a caller got with `"ack":"manual"`.
    Response ack(Session session, Request request) {
        Fields body = body(request);
        String station = Name.ofStation(request.pathValue("station")).internal();
        List<String> acks = opened(session, station, body.texts("acks"));
        List<String> nacks = opened(session, station, body.texts("nacks"));
        if (acks.size() + nacks.size() > BATCH_MAX) {
            return Answers.error(
                    400,
                    "The request has " + (acks.size() + nacks.size()) + " acks and nacks; the limit is " + BATCH_MAX);
        }
        List<Consume.Unsettled> left = new ArrayList<>(consume.settle(session, acks, true));
        left.addAll(consume.settle(session, nacks, false));
        if (left.isEmpty()) {
            return Answers.SUCCESS;
        }
        BrokerException why = left.getFirst().why();
        List<String> again = left.stream()
                .map(one -> tokens.issue(session.username(), station, one.ackSubject()))
                .toList();
        return Response.json(
                Answers.statusOf(why.kind()), Json.bytes(new AckOutcome(false, Answers.memphis(why.text()), again)));
    }

    private List<String> opened(Session session, String station, List<String> texts) {
        return texts.stream()
                .map(text -> tokens.open(session.username(), station, text)
                        .orElseThrow(() ->
                                Refusal.invalid("Invalid ack token: it was not issued to this user for this station")))
                .toList();
    }

    /// Many send JSON without saying so.
    private static Fields body(Request request) {
        byte[] body = request.body();
        boolean isForm = body.length > 0 && body[0] != '{' && body[0] != '[' && !Character.isWhitespace(body[0]);
        String type = isForm ? request.headers().first("Content-Type").orElse("") : "application/json";
        return Fields.of(type, body, Answers.error(400, "Invalid request body"));
    }

    private static boolean isOther(String name, String value, String usual, String other) {
        if (value.isEmpty() || value.equals(usual)) {
            return false;
        }
        if (value.equals(other)) {
            return true;
        }
        throw Refusal.invalid(name + " must be " + usual + " or " + other + ", but is " + value);
    }
}
