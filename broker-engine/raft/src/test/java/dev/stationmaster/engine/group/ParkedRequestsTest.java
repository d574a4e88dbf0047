package dev.stationmaster.engine.group;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.message.ClientIdentity;
import dev.stationmaster.engine.message.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ParkedRequestsTest {
    private final ParkedRequests parked = new ParkedRequests();
    private final List<String> gone = new ArrayList<>();
    private boolean led;

    private boolean go(GroupRequest request, int notTo) {
        if (led) {
            gone.add(request.message().subject());
        }
        return led;
    }

    private void offer(String subject, long millis) {
        Message message = new Message(subject, "", new byte[0], new byte[0]);
        GroupRequest request = new GroupRequest(message, ClientIdentity.ofNode(1));
        parked.offer(request, 0, TimeUnit.MILLISECONDS.toNanos(millis), this::go);
    }

    private void retry(long millis) {
        parked.retry(TimeUnit.MILLISECONDS.toNanos(millis), this::go);
    }

    @Test
    void requestsWaitForALeaderAsLongAsClientsDo() {
        offer("late", 0);
        offer("first", 200);
        offer("second", 300);
        retry(4400);

        led = true;
        offer("third", 4400);
        retry(4600);

        assertThat(gone).containsExactly("first", "second", "third");
        assertThat(parked.dropped()).isEqualTo(1);
        assertThat(parked.isEmpty()).isTrue();
    }
}
