package dev.stationmaster.engine.powercut;

import io.nats.client.Connection;
import io.nats.client.ConsumerContext;
import io.nats.client.JetStreamApiException;
import io.nats.client.JetStreamManagement;
import io.nats.client.KeyValue;
import io.nats.client.Message;
import io.nats.client.PurgeOptions;
import io.nats.client.api.ConsumerConfiguration;
import io.nats.client.api.ConsumerInfo;
import io.nats.client.api.KeyValueConfiguration;
import io.nats.client.api.KeyValueEntry;
import io.nats.client.api.RetentionPolicy;
import io.nats.client.api.Source;
import io.nats.client.api.StreamConfiguration;
import io.nats.client.api.StreamState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.awaitility.Awaitility;

/// A client that asks for one change after the other until the power goes, notes each once it is told that it is done,
/// and looks for them afterwards. What was under way at the cut may be done or not.
abstract class Changes {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    final String name;
    private volatile int confirmed;

    Changes(String name) {
        this.name = name;
    }

    /// Makes what the steps need.
    abstract void prepare(Connection connection) throws Exception;

    abstract void step(Connection connection) throws Exception;

    /// What was confirmed and is not so.
    abstract List<String> undone(Connection connection) throws Exception;

    /// Steps until the server answers no more.
    void run(Connection connection) {
        try {
            while (true) {
                step(connection);
                confirmed++;
            }
        } catch (Exception e) {
            // Its server is frozen, or the connection was closed for that.
        }
    }

    int confirmed() {
        return confirmed;
    }

    /// Those that publish nothing: no flush for somebody's message hides that theirs is missing.
    static List<Changes> withoutMessages(int cut) {
        return List.of(new Consumers("made" + cut), new Acks("acked" + cut), new Removals("removed" + cut));
    }

    static List<Changes> withMessages(int cut) {
        return List.of(new Bucket("bucket" + cut), new CopiedQueue("queue" + cut));
    }

    private static void publish(Connection connection, String stream, int count) throws Exception {
        connection
                .jetStreamManagement()
                .addStream(StreamConfiguration.builder().name(stream).build());
        for (int i = 0; i < count; i++) {
            connection.publish(stream, new byte[8]);
        }
        Awaitility.await()
                .atMost(PATIENCE)
                .until(() -> state(connection, stream).getMsgCount() == count);
    }

    private static StreamState state(Connection connection, String stream) throws Exception {
        return connection.jetStreamManagement().getStreamInfo(stream).getStreamState();
    }

    /// Consumers come and go.
    private static final class Consumers extends Changes {
        private final Set<String> made = new TreeSet<>();
        private final Set<String> deleted = new TreeSet<>();
        private int number;

        Consumers(String name) {
            super(name);
        }

        @Override
        void prepare(Connection connection) throws Exception {
            publish(connection, name, 1);
        }

        @Override
        void step(Connection connection) throws Exception {
            JetStreamManagement streams = connection.jetStreamManagement();
            String consumer = "c" + ++number;
            streams.addOrUpdateConsumer(
                    name, ConsumerConfiguration.builder().durable(consumer).build());
            made.add(consumer);
            if (number % 2 == 0) {
                String before = "c" + (number - 1);
                made.remove(before);
                streams.deleteConsumer(name, before);
                deleted.add(before);
            }
        }

        @Override
        List<String> undone(Connection connection) throws Exception {
            Set<String> found = new HashSet<>(connection.jetStreamManagement().getConsumerNames(name));
            List<String> undone = new ArrayList<>();
            made.stream().filter(one -> !found.contains(one)).forEach(one -> undone.add(one + " is not there"));
            deleted.stream().filter(found::contains).forEach(one -> undone.add(one + " is there again"));
            return undone;
        }
    }

    /// Messages are acknowledged one by one, each time with a confirmation.
    private static final class Acks extends Changes {
        private long last;

        Acks(String name) {
            super(name);
        }

        @Override
        void prepare(Connection connection) throws Exception {
            publish(connection, name, 20_000);
            connection
                    .jetStreamManagement()
                    .addOrUpdateConsumer(
                            name, ConsumerConfiguration.builder().durable("d").build());
        }

        @Override
        void step(Connection connection) throws Exception {
            ConsumerContext consumer = connection.getConsumerContext(name, "d");
            Message message = consumer.next(PATIENCE);
            message.ackSync(PATIENCE);
            last = message.metaData().streamSequence();
        }

        @Override
        List<String> undone(Connection connection) throws Exception {
            ConsumerInfo info = connection.jetStreamManagement().getConsumerInfo(name, "d");
            long floor = info.getAckFloor().getStreamSequence();
            return floor >= last ? List.of() : List.of("acknowledged up to " + floor + ", confirmed up to " + last);
        }
    }

    /// Messages are deleted one by one, and at times all before them purged.
    private static final class Removals extends Changes {
        private final Set<Long> deleted = new TreeSet<>();
        private long purgedBelow;
        private long next = 1;

        Removals(String name) {
            super(name);
        }

        @Override
        void prepare(Connection connection) throws Exception {
            publish(connection, name, 20_000);
        }

        @Override
        void step(Connection connection) throws Exception {
            JetStreamManagement streams = connection.jetStreamManagement();
            long sequence = next;
            next += 2;
            if (sequence % 20 == 19) {
                streams.purgeStream(
                        name, PurgeOptions.builder().sequence(sequence).build());
                purgedBelow = sequence;
            } else {
                streams.deleteMessage(name, sequence);
                deleted.add(sequence);
            }
        }

        @Override
        List<String> undone(Connection connection) throws Exception {
            List<String> undone = new ArrayList<>();
            long first = state(connection, name).getFirstSequence();
            if (first < purgedBelow) {
                undone.add("begins at " + first + ", purged below " + purgedBelow);
            }
            for (long sequence : deleted) {
                if (sequence >= first && isThere(connection, sequence)) {
                    undone.add("message " + sequence + " is there again");
                }
            }
            return undone;
        }

        private boolean isThere(Connection connection, long sequence) throws Exception {
            try {
                connection.jetStreamManagement().getMessage(name, sequence);
                return true;
            } catch (JetStreamApiException gone) {
                return false;
            }
        }
    }

    /// Keys are written and deleted again and again.
    private static final class Bucket extends Changes {
        private static final int KEYS = 20;
        private static final String NONE = "deleted";

        private final Map<String, String> values = new TreeMap<>();
        private int number;

        Bucket(String name) {
            super(name);
        }

        @Override
        void prepare(Connection connection) throws Exception {
            connection
                    .keyValueManagement()
                    .create(KeyValueConfiguration.builder().name(name).build());
        }

        @Override
        void step(Connection connection) throws Exception {
            KeyValue bucket = connection.keyValue(name);
            String key = "k" + ++number % KEYS;
            String value = number % 7 == 0 ? NONE : "v" + number;
            values.remove(key);
            if (value.equals(NONE)) {
                bucket.delete(key);
            } else {
                bucket.put(key, value);
            }
            values.put(key, value);
        }

        @Override
        List<String> undone(Connection connection) throws Exception {
            KeyValue bucket = connection.keyValue(name);
            Set<String> listed = new HashSet<>(bucket.keys());
            List<String> undone = new ArrayList<>();
            for (var one : values.entrySet()) {
                KeyValueEntry entry = bucket.get(one.getKey());
                String found = entry == null ? NONE : entry.getValueAsString();
                if (!one.getValue().equals(found) || listed.contains(one.getKey()) == found.equals(NONE)) {
                    undone.add(one + " is " + found + (listed.contains(one.getKey()) ? ", listed" : ", not listed"));
                }
            }
            return undone;
        }
    }

    /// A stream takes messages out of a work queue: each is in one of them, and once.
    private static final class CopiedQueue extends Changes {
        private final Set<Long> acknowledged = new TreeSet<>();
        private final String copy;
        private long number;

        CopiedQueue(String name) {
            super(name);
            this.copy = name + "-copy";
        }

        @Override
        void prepare(Connection connection) throws Exception {
            JetStreamManagement streams = connection.jetStreamManagement();
            streams.addStream(StreamConfiguration.builder()
                    .name(name)
                    .retentionPolicy(RetentionPolicy.WorkQueue)
                    .build());
            streams.addStream(StreamConfiguration.builder()
                    .name(copy)
                    .addSource(Source.builder().sourceName(name).build())
                    .build());
        }

        @Override
        void step(Connection connection) throws Exception {
            long id = ++number;
            connection.jetStream().publish(name, Long.toString(id).getBytes());
            acknowledged.add(id);
        }

        @Override
        List<String> undone(Connection connection) throws Exception {
            Awaitility.await()
                    .atMost(PATIENCE)
                    .until(() -> state(connection, name).getMsgCount() == 0);
            List<String> undone = new ArrayList<>();
            Set<Long> missing = new TreeSet<>(acknowledged);
            Set<Long> seen = new HashSet<>();
            StreamState state = state(connection, copy);
            for (long sequence = 1; sequence <= state.getLastSequence(); sequence++) {
                byte[] data = connection
                        .jetStreamManagement()
                        .getMessage(copy, sequence)
                        .getData();
                long id = Long.parseLong(new String(data));
                missing.remove(id);
                if (!seen.add(id)) {
                    undone.add("message " + id + " was copied twice");
                }
            }
            missing.forEach(id -> undone.add("message " + id + " is in neither stream"));
            return undone;
        }
    }
}
