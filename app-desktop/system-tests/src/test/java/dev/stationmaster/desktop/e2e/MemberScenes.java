package dev.stationmaster.desktop.e2e;

import static dev.stationmaster.desktop.e2e.SceneGroup.Protocol.AMQP;
import static dev.stationmaster.desktop.e2e.SceneGroup.Protocol.GRPC;
import static dev.stationmaster.desktop.e2e.SceneGroup.Protocol.MQTT;
import static dev.stationmaster.desktop.e2e.SceneGroup.Protocol.NATS;
import static dev.stationmaster.desktop.e2e.SceneGroup.Protocol.NATS_PUSH;
import static dev.stationmaster.desktop.e2e.SceneGroup.Protocol.SDK;

import dev.stationmaster.desktop.e2e.IncidentsTest.Scene;
import dev.stationmaster.desktop.e2e.SceneGroup.Protocol;
import dev.stationmaster.desktop.e2e.SceneWorker.Job;
import dev.stationmaster.desktop.e2e.SceneWorker.Reply;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Stream;

/// The scenes of [IncidentsTest] for the kinds of `MemberCheck`. Only NATS and the SDKs have an ack wait, MQTT has no
/// negative ack, and the SDKs end a retry loop by their limit of ten deliveries.
final class MemberScenes {
    private static final Duration SHORT_WAIT = Duration.ofSeconds(2);
    private static final Duration LONG_WAIT = Duration.ofMinutes(5);
    private static final int POISON = 2;

    private interface Play {
        void start(IncidentStage stage, Protocol protocol) throws Exception;
    }

    static final List<Scene> ALL = Stream.of(
                    scenes(
                            "duplicate-work",
                            "too late: \\d+ messages .*ack wait is 2 s\\. (Fetch at most|Lower)",
                            MemberScenes::largeBatch,
                            NATS,
                            NATS_PUSH,
                            SDK),
                    scenes("duplicate-work", "too late: .*(ack_wait|ack time) to \\d+", MemberScenes::slowWork, NATS),
                    scenes(
                            "no-acks",
                            "acknowledged nothing .* expired \\d+ times\\. Call ack",
                            MemberScenes::noAcks,
                            NATS,
                            NATS_PUSH,
                            SDK),
                    scenes("no-acks", "holds 7 messages .* acknowledged none", MemberScenes::noAcks, AMQP, MQTT, GRPC),
                    scenes(
                            "retry-loop",
                            "message 2 .* \\d+ times in",
                            MemberScenes::retryLoop,
                            NATS,
                            NATS_PUSH,
                            AMQP,
                            GRPC),
                    scenes(
                            "retry-loop",
                            "received message 2 .* did not acknowledge it",
                            MemberScenes::ignoredMessage,
                            NATS),
                    scenes(
                            "crash-loop",
                            "disconnected \\d+ times while holding message 2 ",
                            MemberScenes::crashLoop,
                            Protocol.values()),
                    scenes(
                            "rejections",
                            "rejected \\d+ messages .* Inspect the dead letters",
                            MemberScenes::rejections,
                            NATS,
                            SDK,
                            MQTT,
                            GRPC),
                    scenes(
                            "rejections",
                            "rejected \\d+ messages of queue \\w+ into \\w+-failed\\. Inspect the dead letters",
                            MemberScenes::rejections,
                            AMQP),
                    scenes(
                            "hoarding",
                            "holds \\d+ messages .* while \\w+other is idle",
                            MemberScenes::hoarding,
                            NATS,
                            SDK,
                            AMQP,
                            MQTT,
                            GRPC))
            .flatMap(Function.identity())
            .toList();

    private MemberScenes() {}

    private static Stream<Scene> scenes(String kind, String words, Play play, Protocol... protocols) {
        return Stream.of(protocols)
                .map(protocol -> new Scene(kind, protocol.name(), words, stage -> play.start(stage, protocol)));
    }

    private static SceneGroup.Handler ackAfter(long millis) {
        return job -> {
            Thread.sleep(millis);
            job.reply(Reply.ACK);
        };
    }

    /// The look-alike has an ack wait that suits its batch.
    static void largeBatch(IncidentStage stage, Protocol protocol) throws Exception {
        SceneGroup group = new SceneGroup(stage, protocol, stage.isFaulty ? SHORT_WAIT : LONG_WAIT);
        group.publish(30);
        group.work(stage.suspect(), 30, ackAfter(300));
        if (protocol != NATS_PUSH) {
            group.work(stage.name("other"), 1, ackAfter(stage.isFaulty ? 0 : 1_000));
            group.publishEvery(1_000);
        }
    }

    /// The look-alike reports its progress.
    private static void slowWork(IncidentStage stage, Protocol protocol) throws Exception {
        SceneGroup group = new SceneGroup(stage, protocol, stage.isFaulty ? SHORT_WAIT : Duration.ofSeconds(15));
        group.work(stage.suspect(), 1, job -> {
            for (int step = 0; step < (stage.isFaulty ? 3 : 100); step++) {
                Thread.sleep(1_000);
                if (!stage.isFaulty) {
                    job.reply(Reply.PROGRESS);
                }
            }
            job.reply(Reply.ACK);
        });
        group.work(stage.name("other"), 1, ackAfter(0));
        group.publishEvery(1_000);
    }

    private static void noAcks(IncidentStage stage, Protocol protocol) throws Exception {
        SceneGroup group = new SceneGroup(stage, protocol, stage.isFaulty ? Duration.ofSeconds(4) : LONG_WAIT);
        group.work(stage.suspect(), 7, stage.isFaulty ? _ -> {} : ackAfter(700));
        if (protocol != NATS_PUSH) {
            group.work(stage.name("other"), 7, ackAfter(0));
        }
        group.publishEvery(protocol == NATS_PUSH ? 2_000 : 700);
    }

    /// In the look-alike, the message succeeds at its fourth attempt.
    static void retryLoop(IncidentStage stage, Protocol protocol) throws Exception {
        SceneGroup group = new SceneGroup(stage, protocol, LONG_WAIT);
        AtomicInteger attempts = new AtomicInteger();
        group.work(stage.suspect(), 3, job -> {
            Thread.sleep(300);
            job.reply(
                    job.number() == POISON && (stage.isFaulty || attempts.incrementAndGet() < 4)
                            ? Reply.RETRY
                            : Reply.ACK);
        });
        group.publish(4);
    }

    private static void ignoredMessage(IncidentStage stage, Protocol protocol) throws Exception {
        SceneGroup group = new SceneGroup(stage, protocol, stage.isFaulty ? SHORT_WAIT : Duration.ofSeconds(15));
        AtomicInteger attempts = new AtomicInteger();
        group.work(stage.suspect(), 1, job -> {
            if (job.number() != POISON || (!stage.isFaulty && attempts.incrementAndGet() > 1)) {
                job.reply(Reply.ACK);
            }
        });
        group.publish(4);
    }

    /// In the look-alike, the first two instances are replaced while they hold the message.
    static void crashLoop(IncidentStage stage, Protocol protocol) throws Exception {
        SceneGroup group = new SceneGroup(stage, protocol, Duration.ofSeconds(stage.isFaulty ? 4 : 10));
        stage.repeat(3_000, round -> {
            try (SceneWorker worker = group.join(stage.suspect(), 1)) {
                if (round == 1) {
                    group.publish(POISON);
                }
                while (stage.isOpen()) {
                    Optional<Job> job = worker.next();
                    if (job.isPresent() && job.get().number() == POISON && (stage.isFaulty || round <= 2)) {
                        return;
                    }
                    if (job.isPresent()) {
                        job.get().reply(Reply.ACK);
                    }
                }
            }
        });
    }

    /// The look-alike acknowledges what it does not need.
    private static void rejections(IncidentStage stage, Protocol protocol) throws Exception {
        SceneGroup group = new SceneGroup(stage, protocol, LONG_WAIT);
        group.work(stage.suspect(), 2, job -> job.reply(stage.isFaulty ? Reply.REJECT : Reply.ACK));
        group.work(stage.name("other"), 2, ackAfter(0));
        group.publishEvery(1_000);
    }

    /// The look-alike takes a few at a time, so that the other member gets its share.
    private static void hoarding(IncidentStage stage, Protocol protocol) throws Exception {
        SceneGroup group = new SceneGroup(stage, protocol, LONG_WAIT);
        boolean pulls = protocol == NATS || protocol == SDK;
        if (pulls) {
            group.publish(90);
        }
        CountDownLatch hasStarted = new CountDownLatch(1);
        group.work(stage.suspect(), stage.isFaulty ? 500 : 2, job -> {
            hasStarted.countDown();
            ackAfter(2_000).handle(job);
        });
        stage.repeat(LONG_WAIT.toMillis(), _ -> {
            group.publish(pulls ? 0 : 90);
            hasStarted.await();
            group.work(stage.name("other"), 2, ackAfter(50));
        });
    }
}
