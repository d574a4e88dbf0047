package dev.stationmaster.desktop.rabbitmq;

import dev.stationmaster.desktop.rabbitmq.ConsumerSteps.Settlement;
import dev.stationmaster.desktop.rabbitmq.ConsumerSteps.Verdict;
import java.util.List;
import java.util.Map;

/// The steps of one seed. Each follows from the seed and from results on which both brokers agreed, so a seed replays.
final class RandomScenario {
    private static final int STEPS = 32;

    private final SeededChoices choices;
    private final BrokerPair brokers;
    private final ScenarioState state;
    private final TopologySteps topology;
    private final PublishSteps publishing;
    private final ConsumerSteps consuming;

    RandomScenario(SeededChoices choices, BrokerPair brokers) {
        this.choices = choices;
        this.brokers = brokers;
        state = new ScenarioState(brokers);
        topology = new TopologySteps(choices, state);
        publishing = new PublishSteps(choices, state, topology);
        consuming = new ConsumerSteps(choices, state);
    }

    /// @throws BrokerPair.Mismatch at the first difference
    void run() throws InterruptedException {
        try {
            setUp();
            for (int done = 0; done < STEPS; ) {
                if (tryStep(choices.between(0, BrokerPair.CLIENTS - 1))) {
                    state.compare();
                    done++;
                }
            }
            compareContents();
        } finally {
            topology.deleteAll(brokers);
        }
    }

    private void setUp() throws InterruptedException {
        for (int i = choices.between(1, 2); i > 0; i--) {
            topology.tryDeclareQueue();
        }
        for (int i = choices.between(1, 2); i > 0; i--) {
            topology.tryDeclareExchange();
        }
        for (int i = choices.between(2, 4); i > 0; i--) {
            topology.tryBind();
        }
        if (isTransactional(0)) {
            state.send(0, "tx.select", ScenarioClient::useTransactions);
        }
        state.compare();
    }

    private boolean isTransactional(int client) {
        return client == 0 && choices.has(ScenarioFeature.TRANSACTIONS);
    }

    private boolean tryStep(int client) throws InterruptedException {
        int roll = choices.between(0, 149);
        if (roll < 30) {
            return isTransactional(client) ? tryPublishInTransaction(client) : publishing.tryPublish(client);
        } else if (roll < 38) {
            return !isTransactional(client) && publishing.tryPublishExpiring(client);
        } else if (roll < 100) {
            return trySettle(client);
        } else if (roll < 114) {
            return consuming.tryConsume(client);
        } else if (roll < 124) {
            return consuming.tryGet(client);
        } else if (roll < 129) {
            return consuming.tryCancel(client);
        } else if (roll < 136) {
            return consuming.tryDisconnect(client);
        }
        return switch (roll - 136) {
            case 0, 1, 2 -> topology.tryBind();
            case 3 -> topology.tryUnbind();
            case 4, 5, 6 -> topology.tryPurge(client);
            case 7 -> topology.tryDeclareQueue();
            case 8 -> topology.tryRedeclareQueue(client);
            case 9 -> topology.tryDeleteQueue();
            case 10 -> topology.tryDeclareExchange();
            case 11 -> topology.tryDeleteExchange();
            default -> tryInvalidRequest(client);
        };
    }

    private boolean trySettle(int client) throws InterruptedException {
        if (state.unsettled(client).isEmpty()) {
            return false;
        }
        Verdict verdict = choices.oneOf(List.of(Verdict.values()));
        Settlement settlement = consuming.chooseSettlement(client, verdict);
        consuming.send(settlement);
        if (isTransactional(client)) {
            if (verdict == Verdict.ACK && isOrderOfCommitIrrelevant() && choices.percent(60)) {
                publishing.tryPublish(client);
            }
            if (!endTransaction(client)) {
                return true;
            }
        }
        consuming.complete(settlement);
        return true;
    }

    /// RabbitMQ's queues may handle the acks of a transaction before or after its publishes.
    private boolean isOrderOfCommitIrrelevant() {
        return state.queues(queue -> queue.isLimited()
                        || queue.has("x-max-priority")
                        || state.subscriptionsOf(queue.name()).size() > 1)
                .isEmpty();
    }

    private boolean tryPublishInTransaction(int client) throws InterruptedException {
        // A refused publish fails the commit and closes the channel, while the other copies are still on their way.
        if (!state.queues(ScenarioQueue::rejectsPublishes).isEmpty()) {
            return false;
        }
        publishing.tryPublish(client);
        endTransaction(client);
        return true;
    }

    /// Checks that the transaction has no effect yet, ends it, and returns whether it was committed.
    private boolean endTransaction(int client) throws InterruptedException {
        state.compare();
        boolean commits = choices.percent(70);
        return state.send(client, commits ? "tx.commit" : "tx.rollback", on -> {
                    if (commits) {
                        on.channel().txCommit();
                    } else {
                        on.channel().txRollback();
                    }
                    return "ok";
                })
                && commits;
    }

    private boolean tryInvalidRequest(int client) throws InterruptedException {
        if (!choices.has(ScenarioFeature.ERRORS) || isTransactional(client)) {
            return false;
        }
        switch (choices.between(0, 3)) {
            case 0 -> publishing.publishToMissingExchange(client);
            case 1 -> state.send(client, "get missing", on -> on.get("missing", false));
            case 2 -> state.send(client, "consume missing", on -> on.consume("missing", "k", false, Map.of()));
            default ->
                state.send(client, "ack an unknown tag", on -> {
                    on.channel().basicAck(1_000_000, false);
                    return on.roundTrip();
                });
        }
        return true;
    }

    private void compareContents() throws InterruptedException {
        for (int client = 0; client < BrokerPair.CLIENTS; client++) {
            if (consuming.tryDisconnect(client)) {
                state.compare();
            }
        }
        for (ScenarioQueue queue : state.queues(_ -> true)) {
            for (int left = state.ready(queue.name()); left >= 0; left--) {
                state.send(BrokerPair.ADMIN, "drain " + queue.name(), on -> on.get(queue.name(), true));
            }
        }
        state.compare();
    }
}
