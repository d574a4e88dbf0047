package dev.stationmaster.desktop.traffic;

import dev.stationmaster.desktop.link.StationClient;
import dev.stationmaster.gateway.Json;
import io.nats.client.JetStream;
import io.nats.client.impl.Headers;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/// Sends orders at a steady pace, those of a customer to one partition.
///
/// @param ids counts the orders of all senders
record OrderSender(String name, AtomicLong ids) implements Clerk {
    private static final long PACE_MILLIS = 130;

    @Override
    public void work(StationClient client) throws InterruptedException, IOException {
        List<Integer> partitions = client.createProducer(SampleTraffic.STATION, name);
        JetStream stream = client.connection().jetStream();
        while (!Thread.interrupted()) {
            Order order = Order.of(ids.incrementAndGet());
            int partition = partitions.get(order.partitionIndex(partitions.size()));
            // With its id it is stored once, also when it is sent again because the acknowledgement was lost.
            Headers headers = new Headers()
                    .add("msg-id", "order-" + order.id())
                    .add("$memphis_connectionId", client.connectionId())
                    .add("$memphis_producedBy", name);
            String subject = StationClient.subject(SampleTraffic.STATION, partition);
            Clerk.untilDone(client, () -> stream.publish(subject, headers, Json.bytes(order)));
            Thread.sleep(PACE_MILLIS);
        }
    }
}
