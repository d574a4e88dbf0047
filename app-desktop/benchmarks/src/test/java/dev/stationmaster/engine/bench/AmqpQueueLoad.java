package dev.stationmaster.engine.bench;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ConfirmCallback;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.MessageProperties;
import java.util.NavigableSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// Fills and drains a queue through RabbitMQ's Java client.
record AmqpQueueLoad(Connection connection, String queue, int messages, int window) {
    private static final int TIMEOUT_SECONDS = 60;

    /// Returns when all messages are confirmed.
    void publish(byte[] body) throws Exception {
        Semaphore free = new Semaphore(window);
        NavigableSet<Long> unconfirmed = new ConcurrentSkipListSet<>();
        try (Channel channel = connection.createChannel()) {
            channel.confirmSelect();
            ConfirmCallback release = (tag, multiple) -> {
                NavigableSet<Long> answered = unconfirmed.subSet(multiple ? 0 : tag, true, tag, true);
                free.release(answered.size());
                answered.clear();
            };
            channel.addConfirmListener(release, release);
            for (int i = 0; i < messages; i++) {
                acquire(free, "confirms");
                unconfirmed.add(channel.getNextPublishSeqNo());
                channel.basicPublish("", queue, MessageProperties.PERSISTENT_BASIC, body);
            }
            channel.waitForConfirmsOrDie(TimeUnit.SECONDS.toMillis(TIMEOUT_SECONDS));
        }
    }

    /// Acknowledges each message. Closing the channel waits until the broker has read the acknowledgements.
    void drain() throws Exception {
        Semaphore received = new Semaphore(0);
        try (Channel channel = connection.createChannel()) {
            channel.basicQos(window);
            channel.basicConsume(
                    queue,
                    false,
                    (_, delivery) -> {
                        long tag = delivery.getEnvelope().getDeliveryTag();
                        channel.basicAck(tag, false);
                        if (tag % window == 0 || tag == messages) {
                            received.release();
                        }
                    },
                    _ -> {});
            for (int left = messages; left > 0; left -= window) {
                acquire(received, "deliveries");
            }
        }
    }

    private void acquire(Semaphore semaphore, String what) throws InterruptedException, TimeoutException {
        if (!semaphore.tryAcquire(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
            throw new TimeoutException("Waited " + TIMEOUT_SECONDS + " s for " + what + " on " + connection);
        }
    }
}
