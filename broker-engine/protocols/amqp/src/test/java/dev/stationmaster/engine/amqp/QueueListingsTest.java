package dev.stationmaster.engine.amqp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.contract.DeclaredQueue;
import dev.stationmaster.engine.contract.QueueListing;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class QueueListingsTest {
    private static Queue queue(String name, String station, long revision) {
        return Queue.undeclared(name, new QueueAddress(station, QueueAddress.GROUP, false))
                .withRevision(revision);
    }

    private static QueueListing page(List<Queue> queues, String version, String after, String name) {
        return QueueListings.page(queues, new QueueListing.Request(version, after, name));
    }

    @Test
    void queuesArePagedAndSentAgainOnlyAfterAChange() {
        List<Queue> queues = new ArrayList<>();
        for (int i = 1; i <= 1500; i++) {
            queues.add(queue("Q" + i, "q" + i, i));
        }
        QueueListing first = page(queues, "", "", "");
        QueueListing second = page(queues, "", first.next(), "");
        assertThat(second.queues()).hasSize(500).doesNotContainAnyElementsOf(first.queues());
        assertThat(second.next()).isNull();
        assertThat(page(queues, first.version(), "", "").queues()).isEmpty();

        queues.set(0, queue("Other", "other", 1501));
        assertThat(page(queues, first.version(), "", "").queues()).isNotEmpty();
    }

    @Test
    void aQueueOfAnotherVirtualHostIsFoundByItsLabel() {
        List<Queue> queues =
                List.of(queue("jobs", "jobs", 1), queue(new VirtualHost("prod").qualify("jobs"), "other", 2));

        assertThat(page(queues, "", "", "jobs@prod").queues())
                .extracting(DeclaredQueue::station)
                .containsExactly("other");
    }
}
