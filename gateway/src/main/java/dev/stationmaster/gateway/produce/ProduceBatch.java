package dev.stationmaster.gateway.produce;

import dev.stationmaster.engine.input.InvalidInputException;
import dev.stationmaster.gateway.auth.Session;
import dev.stationmaster.gateway.broker.BrokerException;
import dev.stationmaster.gateway.broker.BrokerException.Kind;
import dev.stationmaster.gateway.broker.PubAck;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/// Publishes each object of a JSON array as one message, all of them, in their order, many under way at once.
public final class ProduceBatch {
    private static final int UNDER_WAY_MAX = 256;
    private static final int ERRORS_MAX = 1000;

    /// The body is not a JSON array of objects.
    public static final class MalformedBatchException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        MalformedBatchException() {
            super("unsupported request");
        }

        MalformedBatchException(InvalidInputException cause) {
            super(cause.getMessage(), cause);
        }
    }

    /// What became of one element.
    public sealed interface Outcome {
        /// @param duplicate its message id was known, so that it is there once
        record Stored(boolean duplicate) implements Outcome {}

        record Failed(Kind kind, String text) implements Outcome {}

        /// The station's schema does not take it.
        record Misfit(MisfitException why) implements Outcome {}
    }

    /// @param outcomes one for each element, in their order
    /// @param errors texts in element order, cut at a thousand
    /// @param worst kind of the failure that says most about what to do; empty when there was none but misfits
    public record Result(List<Outcome> outcomes, int sent, int failed, List<String> errors, Optional<Kind> worst) {
        public Result {
            outcomes = List.copyOf(outcomes);
            errors = List.copyOf(errors);
        }
    }

    private record UnderWay(int index, byte[] payload, CompletableFuture<PubAck> ack) {}

    private final Produce produce;

    public ProduceBatch(Produce produce) {
        this.produce = produce;
    }

    /// @throws MalformedBatchException before anything is published
    public Result batch(Session session, Produce.Order order, byte[] received) {
        byte[] body = BatchElements.asUtf8(received);
        BatchElements.check(body);
        Tally tally = new Tally();
        Queue<UnderWay> underWay = new ArrayDeque<>();
        try (BatchElements elements = new BatchElements(body)) {
            elements.start();
            int index = 0;
            for (Optional<byte[]> element = elements.next(); element.isPresent(); element = elements.next()) {
                if (underWay.size() >= UNDER_WAY_MAX) {
                    settle(session, order, underWay.remove(), tally);
                }
                underWay.add(start(session, order, index++, element.get()));
            }
        }
        while (!underWay.isEmpty()) {
            settle(session, order, underWay.remove(), tally);
        }
        return tally.result();
    }

    private UnderWay start(Session session, Produce.Order order, int index, byte[] payload) {
        CompletableFuture<PubAck> ack;
        try {
            ack = produce.publish(session, order.ofElement(index), payload);
        } catch (BrokerException | MisfitException e) {
            ack = CompletableFuture.failedFuture(e);
        }
        return new UnderWay(index, payload, ack);
    }

    private void settle(Session session, Produce.Order order, UnderWay element, Tally tally) {
        try {
            tally.stored(element.ack.join());
        } catch (CompletionException e) {
            switch (e.getCause()) {
                case BrokerException cause -> retry(session, order, element, cause, tally);
                case MisfitException misfit -> tally.misfit(misfit);
                case null, default -> throw e;
            }
        }
    }

    /// What certainly was not stored gets the patience of a single message.
    private void retry(Session session, Produce.Order order, UnderWay element, BrokerException first, Tally tally) {
        if (first.kind() != Kind.NO_RESPONDERS && first.kind() != Kind.UNAVAILABLE) {
            tally.failed(first);
            return;
        }
        try {
            session.stations().forget(order.station());
            tally.stored(produce.single(session, order.ofElement(element.index), element.payload));
        } catch (BrokerException e) {
            tally.failed(e);
        } catch (MisfitException e) {
            // The schema is another one meanwhile.
            tally.misfit(e);
        }
    }

    private static final class Tally {
        private static final Outcome STORED = new Outcome.Stored(false);
        private static final Outcome DUPLICATE = new Outcome.Stored(true);

        private final List<Outcome> outcomes = new ArrayList<>();
        private int sent;
        private int failed;
        private final List<String> errors = new ArrayList<>();
        private Optional<Kind> worst = Optional.empty();

        void stored(PubAck ack) {
            sent++;
            outcomes.add(ack.duplicate() ? DUPLICATE : STORED);
        }

        void misfit(MisfitException e) {
            failed(new Outcome.Misfit(e), e.text());
        }

        private void failed(Outcome outcome, String text) {
            failed++;
            outcomes.add(outcome);
            if (errors.size() < ERRORS_MAX) {
                errors.add(text);
            }
        }

        void failed(BrokerException e) {
            failed(new Outcome.Failed(e.kind(), e.text()), e.text());
            if (worst.isEmpty()) {
                worst = Optional.of(e.kind());
            }
        }

        Result result() {
            return new Result(outcomes, sent, failed, errors, worst);
        }
    }
}
