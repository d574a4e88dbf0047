package dev.stationmaster.engine.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.stationmaster.engine.group.GroupRequest;
import dev.stationmaster.engine.jsapi.AckSubject;
import dev.stationmaster.engine.message.ClientIdentity;
import dev.stationmaster.engine.message.HeaderBlock;
import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.meta.StreamRef;
import dev.stationmaster.engine.partition.PartitionView;
import dev.stationmaster.engine.partition.StoredMessage;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.Outcome;
import dev.stationmaster.engine.replication.PartitionCommand;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// The publishers and the consumer of a [MoveSimulation], and the checks of what they were told.
final class MoveWorkload {
    static final String INBOX = "_INBOX.worker";

    /// Followed by the time at which the pull was sent.
    private static final String PULL_INBOX = INBOX + ".pull.";

    /// Followed by the sequence.
    private static final String ACK_INBOX = INBOX + ".ack.";

    private static final ClientIdentity CLIENT = new ClientIdentity(1, 1, "", "", "java", false, false);

    private final MoveSimulation simulation;
    private final Timeline timeline;
    private final List<Publication> publications = new ArrayList<>();

    /// By the number of the publication.
    private final List<MoveProcess> publishers = new ArrayList<>();

    private final List<MoveProcess> unanswered = new ArrayList<>();
    private final Map<Long, Publication> receivedJobs = new HashMap<>();
    private final ConfirmedAcks confirmedAcks = new ConfirmedAcks();
    private final boolean large;

    MoveWorkload(MoveSimulation simulation) {
        this.simulation = simulation;
        this.timeline = simulation.timeline;
        this.large = timeline.oneIn(5);
    }

    static PartitionCommand createConsumer() {
        return SimulatedConsumer.createCommand("worker", SimulatedStream.JOBS, "");
    }

    void start() {
        publishBursts();
        pull();
    }

    private void publishBursts() {
        if (simulation.hasFaults()) {
            timeline.after(timeline.millis(0, 25), this::publishBursts);
            SimulatedStream stream = timeline.oneOf(simulation.streams);
            simulation.ifAnyUp(process -> {
                for (int left = 1 + timeline.random.nextInt(2); left > 0; left--) {
                    int bytes = large && timeline.oneIn(40) ? 200_000 : timeline.random.nextInt(50);
                    Publication message = new Publication(
                            publications.size(),
                            stream,
                            timeline.random.nextInt(simulation.scenario.subjects),
                            bytes,
                            timeline.oneIn(3),
                            null);
                    publications.add(message);
                    publishers.add(process);
                    publish(message, process);
                }
            });
        }
    }

    private void publish(Publication message, MoveProcess process) {
        StreamRef stream = process.directory.stream(message.stream.id());
        if (stream != null) {
            unanswered.add(process);
            process.routes.publish(stream, (PartitionCommand.Append) message.command(), true, outcome -> {
                unanswered.remove(process);
                onOutcome(message, outcome);
            });
        }
    }

    private void onOutcome(Publication message, Outcome outcome) {
        switch (outcome) {
            case Outcome.Stored(long sequence) -> onConfirmed(message, sequence);
            case Outcome.Duplicate(long sequence) -> onConfirmed(message, sequence);
            case Outcome.Refused _ -> message.refused = !message.retried;
            case Outcome.Unknown _, Outcome.Done _ -> {}
        }
        // Also long after a confirmation, when the message ID must have moved with the stream.
        if (message.headers.length > 0 && !message.retried && !message.refused && timeline.oneIn(3)) {
            message.retried = true;
            timeline.after(timeline.millis(0, 3000), () -> {
                if (simulation.hasFaults()) {
                    simulation.ifAnyUp(process -> publish(message, process));
                }
            });
        }
    }

    private void onConfirmed(Publication message, long sequence) {
        timeline.observe(sequence * 1_000_003 + message.number);
        if (message.sequence != 0 && message.sequence != sequence) {
            timeline.fail(Invariant.STORED_AT_MOST_ONCE, message + " was confirmed again as sequence " + sequence);
        }
        message.sequence = sequence;
    }

    boolean isIdle() {
        return unanswered.stream().noneMatch(MoveProcess::isAlive);
    }

    private void pull() {
        timeline.after(timeline.millis(100, 400), this::pull);
        send(
                "$JS.API.CONSUMER.MSG.NEXT.JOBS.worker",
                PULL_INBOX + timeline.now(),
                "{\"batch\":60,\"expires\":400000000}");
    }

    private void send(String subject, String reply, String body) {
        GroupRequest request =
                new GroupRequest(new Message(subject, reply, HeaderBlock.NONE, body.getBytes(UTF_8)), CLIENT);
        simulation.send(SimulatedStream.JOBS, request);
    }

    /// A leader sends a job, a status or the confirmation of an ack.
    void onSent(int node, GroupId group, String route, Message message) {
        if (route.startsWith(ACK_INBOX)) {
            confirmedAcks.add(Long.parseLong(route.substring(ACK_INBOX.length())), timeline.now());
        } else if (message.hasReply()) {
            long sequence = AckSubject.parse(message.reply()).sequence();
            long pullSentNanos = Long.parseLong(route.substring(PULL_INBOX.length()));
            if (confirmedAcks.forbidDelivery(sequence, pullSentNanos, simulation.isDeposed(node, group))) {
                timeline.fail(
                        Invariant.CONFIRMED_IS_KEPT,
                        "node " + node + " of " + group + " delivers job " + sequence + " after its ack was confirmed");
            }
            simulation.network.send(node, SimulatedNetwork.CLIENTS, () -> {
                Publication job = identify(message.payload());
                if (!receivedJobs.computeIfAbsent(sequence, _ -> job).equals(job)) {
                    timeline.fail(Invariant.DELIVERY_ORDER, "sequence " + sequence + " has two different jobs");
                }
                send(message.reply(), timeline.oneIn(3) ? ACK_INBOX + sequence : "", "+ACK");
            });
        }
    }

    private Publication identify(byte[] payload) {
        return publications.get(ByteBuffer.wrap(payload).getInt());
    }

    /// Compares the stream at the end, or the jobs that were received, with what publishers were told.
    void check(SimulatedStream stream, PartitionView view) {
        TreeMap<Long, Publication> stored = new TreeMap<>(stream == SimulatedStream.JOBS ? receivedJobs : Map.of());
        long time = 0;
        for (long at = view.nextMessage(1); at != 0; at = view.nextMessage(at + 1)) {
            StoredMessage found = view.load(at);
            stored.put(at, identify(found.payload()));
            if (!stored.get(at).hasContent(found.subject(), found.headers(), found.payload())
                    || found.timeNanos() < time) {
                timeline.fail(
                        Invariant.CONFIRMED_IS_KEPT,
                        stream + " has other content or an earlier time at sequence " + at);
            }
            time = found.timeNanos();
        }
        checkOrder(stored);
        for (Publication message : publications) {
            if (message.stream == stream
                    && message.sequence != 0
                    && !message.equals(stored.get(message.sequence))
                    && !isReplaced(message, stored)) {
                timeline.fail(Invariant.CONFIRMED_IS_KEPT, message + " is missing");
            }
        }
        if (stream == SimulatedStream.JOBS) {
            ReplicaState.Ledger ledger = ReplicaState.Ledger.of(view, view.consumer("worker"));
            long backlog = view.stats().messages();
            if (!new ReplicaState.Ledger(view.lastSequence() - backlog, 0, 0, backlog, Map.of()).equals(ledger)) {
                timeline.fail(Invariant.LEDGER_BALANCES, view.lastSequence() + " jobs were stored, not " + ledger);
            }
        }
        if (stream == SimulatedStream.STATE && stored.size() > simulation.scenario.subjects) {
            timeline.fail(Invariant.STORED_AT_MOST_ONCE, "replaced values have returned: " + stored.values());
        }
    }

    private static boolean isReplaced(Publication message, TreeMap<Long, Publication> stored) {
        return message.stream == SimulatedStream.STATE
                && stored.tailMap(message.sequence, false).values().stream()
                        .anyMatch(later -> later.subject.equals(message.subject));
    }

    private void checkOrder(TreeMap<Long, Publication> stored) {
        Set<Publication> seen = new HashSet<>();
        Map<MoveProcess, Publication> lastOfPublisher = new HashMap<>();
        for (Publication message : stored.values()) {
            if (!seen.add(message) || message.refused) {
                timeline.fail(Invariant.STORED_AT_MOST_ONCE, message + " is stored twice, or was refused");
            }
            Publication previous =
                    message.retried ? null : lastOfPublisher.put(publishers.get(message.number), message);
            if (previous != null && previous.number > message.number) {
                timeline.fail(Invariant.PUBLISH_ORDER, message + " is stored after " + previous);
            }
        }
    }
}
