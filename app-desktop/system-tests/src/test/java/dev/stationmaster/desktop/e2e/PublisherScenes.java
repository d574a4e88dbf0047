package dev.stationmaster.desktop.e2e;

import static dev.stationmaster.desktop.e2e.SceneProtocol.AMQP_EXCHANGE;
import static dev.stationmaster.desktop.e2e.SceneProtocol.AMQP_QUEUE;
import static dev.stationmaster.desktop.e2e.SceneProtocol.CORE_NATS;
import static dev.stationmaster.desktop.e2e.SceneProtocol.GRPC;
import static dev.stationmaster.desktop.e2e.SceneProtocol.JETSTREAM;
import static dev.stationmaster.desktop.e2e.SceneProtocol.MQTT;
import static dev.stationmaster.desktop.e2e.SceneProtocol.SDK;

import dev.stationmaster.desktop.e2e.IncidentsTest.Scene;
import dev.stationmaster.desktop.e2e.SceneProtocol.Publisher;
import dev.stationmaster.gateway.contract.IncidentKinds;
import io.nats.client.Connection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/// The scenes of [IncidentsTest] for the kinds of `PublisherCheck`.
final class PublisherScenes {
    private static final long PAUSE_MILLIS = 400;

    /// A loop is listed from two messages a second. A round through a pull consumer waits for several commits, which
    /// can take longer than that on a busy machine, so it publishes several copies.
    private static final int PULL_LOOP_COPIES = 5;

    static final List<Scene> ALL = List.of(
            nearName(CORE_NATS, "invoice-setled", "invoice-settled", "subject"),
            nearName(JETSTREAM, "Refunds", "refunds", "subject"),
            nearName(SDK, "parcel", "parcels", "station"),
            nearName(MQTT, "humdiity", "humidity", "topic"),
            nearName(AMQP_EXCHANGE, "stock_low", "stock-low", "routing key"),
            nearName(AMQP_QUEUE, "reminderss", "reminders", "queue"),
            nearName(GRPC, "deliveries", "delivery", "station"),
            new Scene(
                    IncidentKinds.NEAR_NAME,
                    "MQTT with a leading slash",
                    "topic /\\S+/door, but .* waits for \\S+/\\+",
                    PublisherScenes::leadingSlash),
            reusedId(JETSTREAM, "Nats-Msg-Id"),
            reusedId(SDK, "message ID"),
            reusedId(MQTT, "user property msg-id"),
            reusedId(AMQP_QUEUE, "header msg-id"),
            reusedId(GRPC, "id"),
            loop(CORE_NATS, "Narrow its subscription"),
            loop(JETSTREAM, "Narrow its consumer filter"),
            loop(SDK, "another station"),
            loop(MQTT, "Narrow its subscription"),
            loop(AMQP_EXCHANGE, "Narrow its binding"),
            loop(AMQP_QUEUE, "another queue"),
            loop(GRPC, "another station"),
            new Scene(
                    IncidentKinds.FEEDBACK_LOOP,
                    "one NATS connection with growing subjects",
                    "copy.copy.* Narrow its subscription",
                    PublisherScenes::growingSubjects));

    private PublisherScenes() {}

    /// In the look-alike, the names are equal, and further consumers wait for names that differ on purpose.
    private static Scene nearName(SceneProtocol protocol, String typed, String awaited, String noun) {
        String words = "publishes to %s \\S+%s\\b.*, but \\S+waiter\\S* waits for \\S+%s\\. .*Correct the %s"
                .formatted(noun, typed, awaited, noun);
        return new Scene(IncidentKinds.NEAR_NAME, protocol.name(), words, stage -> {
            protocol.consume(stage, stage.name("waiter"), protocol.name(stage, awaited), (_, _) -> {});
            Publisher suspect = protocol.publisher(stage, stage.suspect());
            String name = protocol.name(stage, stage.isFaulty ? typed : awaited);
            boolean hasSiblings = !stage.isFaulty && (protocol == CORE_NATS || protocol == MQTT);
            for (String sibling : hasSiblings ? List.of("sensor-2", "us", "packed") : List.<String>of()) {
                protocol.consume(stage, stage.name("rare" + sibling), protocol.name(stage, sibling), (_, _) -> {});
            }
            stage.repeat(PAUSE_MILLIS, round -> {
                suspect.publish(name, json(round), "");
                for (String unheard : hasSiblings ? List.of("sensor-1", "eu", "picked") : List.<String>of()) {
                    suspect.publish(protocol.name(stage, unheard), json(round), "");
                }
            });
        });
    }

    private static void leadingSlash(IncidentStage stage) throws Exception {
        MQTT.consume(stage, stage.name("waiter"), MQTT.name(stage, "+"), (_, _) -> {});
        Publisher suspect = MQTT.publisher(stage, stage.suspect());
        stage.repeat(
                PAUSE_MILLIS,
                round -> suspect.publish((stage.isFaulty ? "/" : "") + MQTT.name(stage, "door"), json(round), ""));
    }

    /// Seven messages are discarded. In the look-alike, each message is sent twice.
    private static Scene reusedId(SceneProtocol protocol, String idName) {
        String words = "discarded 7 different messages as duplicates .* its own " + idName + ";";
        return new Scene(IncidentKinds.REUSED_ID, protocol.name(), words, stage -> {
            String name = protocol.name(stage, "sales");
            if (protocol == AMQP_QUEUE) {
                // A queue that AMQP declares does not deduplicate.
                stage.cluster.nodes.createStation(name, 1);
            }
            protocol.consume(stage, stage.name("reader"), name, (_, _) -> {});
            Publisher suspect = protocol.publisher(stage, stage.suspect());
            stage.repeat(PAUSE_MILLIS, round -> {
                String id = stage.isFaulty && round <= 10 ? "till-" + round % 3 : "sale-" + round;
                suspect.publish(name, json(round), id);
                suspect.publish(name, json(round), id);
            });
        });
    }

    /// A service with two connections marks each message and publishes it again.
    private static Scene loop(SceneProtocol protocol, String remedy) {
        return new Scene(
                IncidentKinds.FEEDBACK_LOOP, protocol.name(), "republishes its own messages.*" + remedy, stage -> {
                    boolean hasLevels = !protocol.separator.isEmpty();
                    String input = protocol.name(stage, "raw");
                    String output = hasLevels ? protocol.name(stage, "checked") : input;
                    Publisher suspect = protocol.publisher(stage, stage.suspect());
                    int copies = protocol == JETSTREAM || protocol == SDK ? PULL_LOOP_COPIES : 1;
                    Map<String, Integer> attempts = new HashMap<>();
                    protocol.consume(
                            stage,
                            stage.suspect(),
                            hasLevels ? protocol.name(stage, protocol.wildcard) : input,
                            (_, payload) -> {
                                if (stage.isFaulty) {
                                    Thread.sleep(30);
                                    publishAtOnce(
                                            suspect,
                                            output,
                                            payload.replaceFirst("(,.*)?}", ",\"checked\":true}"),
                                            copies);
                                } else if (!hasLevels && attempts.merge(payload, 1, Integer::sum) <= 4) {
                                    // A worker with bounded retries.
                                    suspect.publish(output, payload, "");
                                }
                            });
                    if (!stage.isFaulty && hasLevels) {
                        // It hears the unchanged state that it reports.
                        stage.repeat(100, _ -> suspect.publish(output, "{\"state\":\"on\"}", ""));
                    }
                    Publisher feeder = protocol.publisher(stage, stage.name("feeder"));
                    stage.repeat(1000, round -> {
                        if (!stage.isFaulty || round == 2 || round == 3) {
                            feeder.publish(input, json(round), "");
                        }
                    });
                });
    }

    private static void publishAtOnce(Publisher publisher, String name, String payload, int copies) throws Exception {
        Callable<Void> publish = () -> {
            publisher.publish(name, payload, "");
            return null;
        };
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<Void> copy : threads.invokeAll(Collections.nCopies(copies, publish))) {
                copy.get();
            }
        } catch (ExecutionException e) {
            // The stage retries by the type of the failure.
            throw e.getCause() instanceof Exception cause ? cause : e;
        }
    }

    /// The look-alike answers its own requests.
    private static void growingSubjects(IncidentStage stage) throws Exception {
        Connection nats = stage.nats(stage.suspect());
        nats.createDispatcher(message -> {
                    if (!stage.isFaulty) {
                        nats.publish(message.getReplyTo(), message.getData());
                    } else if (message.getSubject().length() < 100) {
                        nats.publish(message.getSubject() + ".copy", message.getData());
                    }
                })
                .subscribe(stage.name("lamp.>"));
        stage.repeat(
                stage.isFaulty ? 2000 : 50,
                _ -> nats.publish(stage.name("lamp.hall"), nats.createInbox(), new byte[] {1}));
    }

    private static String json(int number) {
        return "{\"number\":" + number + "}";
    }
}
