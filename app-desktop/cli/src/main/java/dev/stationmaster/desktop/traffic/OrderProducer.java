package dev.stationmaster.desktop.traffic;

import dev.stationmaster.desktop.link.StationClient;
import dev.stationmaster.gateway.Json;
import io.nats.client.impl.Headers;
import java.util.List;

/// Publishes orders to one station, those of a customer to one partition.
record OrderProducer(StationClient client, String station, String name, List<Integer> partitions) {
    static OrderProducer open(StationClient client, String station, String name) throws InterruptedException {
        return new OrderProducer(client, station, name, client.createProducer(station, name));
    }

    void send(Order order) throws InterruptedException {
        // With its ID it is stored once, also when it is sent again because the acknowledgement was lost.
        Headers headers = new Headers()
                .add("msg-id", "order-" + order.id())
                .add("correlation-id", "order-" + order.id())
                .add("$memphis_connectionId", client.connectionId())
                .add("$memphis_producedBy", name);
        String subject = StationClient.subject(station, partitions.get(order.partitionIndex(partitions.size())));
        Clerk.untilDone(client, () -> client.connection().jetStream().publish(subject, headers, Json.bytes(order)));
    }
}
