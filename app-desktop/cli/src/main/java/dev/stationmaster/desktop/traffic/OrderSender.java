package dev.stationmaster.desktop.traffic;

import dev.stationmaster.desktop.link.StationClient;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicLong;

/// Sends orders at a steady pace, those of a customer to one partition.
///
/// @param ids counts the orders of all senders
record OrderSender(String name, AtomicLong ids) implements Clerk {
    private static final long PACE_MILLIS = 130;

    @Override
    public void work(StationClient client) throws InterruptedException, IOException {
        OrderProducer producer = OrderProducer.open(client, SampleTraffic.STATION, name);
        while (!Thread.interrupted()) {
            producer.send(Order.of(ids.incrementAndGet()));
            Thread.sleep(PACE_MILLIS);
        }
    }
}
