package dev.stationmaster.engine.leader;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.contract.ConsumerReset;
import dev.stationmaster.engine.delivery.DeliveryWorld;
import dev.stationmaster.engine.error.JetStreamError;
import dev.stationmaster.engine.error.JetStreamErrors;
import dev.stationmaster.engine.group.GroupRequest;
import dev.stationmaster.engine.message.Message;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// A reset first waits until the consumer's progress is replicated. It gets a response also when that never happens.
class InterruptedResetTest {
    private static final String RESET = "$JS.API.CONSUMER.RESET.s.c";
    private static final String DELETE = "$JS.API.CONSUMER.DELETE.s.c";

    private final DeliveryWorld world = new DeliveryWorld().stream("s", "s");

    @BeforeEach
    void deliverWithoutReplicatingTheProgress() {
        world.consumer("s", "c", "");
        world.store("s", "s", 3);
        world.pull("s", "c", "first", "{\"batch\":1}");
    }

    @Test
    void theConsumerIsDeleted() {
        request(DELETE, "deleted", "");
        request(RESET, "reset", "{\"seq\":2}");

        world.group.run();

        assertError(JetStreamErrors.CONSUMER_NOT_FOUND);
    }

    @Test
    void theConsumerIsDeletedDuringAResetByTheManagementApi() {
        ConsumerReset reset = new ConsumerReset("c", ConsumerReset.To.END, 0, null, false);
        request(DELETE, "deleted", "");
        request(ConsumerReset.SUBJECTS + "s", "reset", JsonMapper.shared().writeValueAsString(reset));

        world.group.run();

        assertThat(response().path("result").asString()).isEqualTo("FAILED");
    }

    @Test
    void leadershipIsLost() {
        request(RESET, "reset", "{\"seq\":2}");

        world.group.abdicate();

        assertError(JetStreamErrors.JETSTREAM_SYSTEM_TEMPORARILY_UNAVAILABLE);
    }

    @Test
    void theProgressIsRefusedAndDeliveryResumes() {
        request(RESET, "reset", "{\"seq\":2}");

        world.group.refuseNext(JetStreamErrors.STREAM_NOT_FOUND);

        assertError(JetStreamErrors.STREAM_NOT_FOUND);
        world.pull("s", "c", "second", "{\"batch\":1}");
        assertThat(world.got("second")).startsWith("#1*");
    }

    private void request(String subject, String reply, String body) {
        world.desk.onRequest(
                new GroupRequest(new Message(subject, reply, new byte[0], body.getBytes(UTF_8)), DeliveryWorld.CLIENT));
    }

    private void assertError(JetStreamError expected) {
        assertThat(response().path("error").path("description").asString()).isEqualTo(expected.description());
    }

    private JsonNode response() {
        var responses = world.router.take("reset");
        assertThat(responses).hasSize(1);
        return JsonMapper.shared().readTree(responses.getFirst().payload());
    }
}
