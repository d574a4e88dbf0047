package dev.stationmaster.engine.leader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.delivery.DeliveryWorld;
import dev.stationmaster.engine.group.GroupRequest;
import dev.stationmaster.engine.message.Message;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/// Requests that a leader had not answered when it lost the lead.
class LostLeadTest {
    private static final String CREATE = "$JS.API.CONSUMER.DURABLE.CREATE.s.c";
    private static final String DELETE = "$JS.API.CONSUMER.DELETE.s.c";
    private static final String INFO = "$JS.API.STREAM.INFO.s";

    private final DeliveryWorld world = new DeliveryWorld().stream("s", "s");

    private void ask(String subject, String body) {
        world.desk.onRequest(new GroupRequest(
                new Message(subject, "_R.test", new byte[0], body.getBytes(StandardCharsets.UTF_8)),
                DeliveryWorld.CLIENT));
    }

    @Test
    void aRequestThatWaitsForTheRightToServeGoesToTheNextLeader() {
        world.group.serving = false;
        ask(INFO, "");

        world.group.abdicate();

        assertThat(world.group.passedOn).containsExactly(INFO);
    }

    @Test
    void aRequestThatComesTooLateGoesToTheNextLeader() {
        world.group.abdicate();

        ask(INFO, "");

        assertThat(world.group.passedOn).containsExactly(INFO);
    }

    @Test
    void changesOfConsumersUnderWayGoToTheNextLeader() {
        ask(CREATE, "{\"stream_name\":\"s\",\"config\":{\"durable_name\":\"c\",\"ack_policy\":\"explicit\"}}");
        world.group.abdicate();
        assertThat(world.group.passedOn).containsExactly(CREATE);

        world.takeOver();
        world.consumer("s", "c", "");
        ask(DELETE, "");
        world.group.abdicate();

        assertThat(world.group.passedOn).containsExactly(CREATE, DELETE);
        assertThat(world.router.take("_R.test")).isEmpty();
    }
}
