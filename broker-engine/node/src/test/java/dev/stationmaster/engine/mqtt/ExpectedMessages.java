package dev.stationmaster.engine.mqtt;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/// What Mosquitto has sent to one client, and the cluster has yet to send. Each topic's messages must arrive in
/// Mosquitto's order, with its QoS and retain flag.
final class ExpectedMessages {
    private final List<Message> required = new ArrayList<>();

    /// Each may arrive once.
    private final List<Message> optional = new ArrayList<>();

    private final Set<Message> received = new HashSet<>();
    private final Predicate<Message> mayRepeat;
    private int duplicates;

    record Message(String topic, String text, int qos, boolean retain) {
        @Override
        public String toString() {
            return "'" + text + "' on " + topic + " with QoS " + qos + (retain ? ", retained" : "");
        }
    }

    /// @param mayRepeat whether a message that has arrived may arrive again
    ExpectedMessages(Predicate<Message> mayRepeat) {
        this.mayRepeat = mayRepeat;
    }

    void require(Message message) {
        required.add(message);
    }

    void allow(Message message) {
        optional.add(message);
    }

    /// The required messages that match need not arrive any more.
    void waive(Predicate<Message> which) {
        required.stream().filter(which).forEach(optional::add);
        required.removeIf(which);
    }

    List<Message> missing() {
        return List.copyOf(required);
    }

    int duplicates() {
        return duplicates;
    }

    /// @throws AssertionError if the cluster must not send this message now
    void accept(Message message) {
        boolean isNext = required.stream()
                .filter(candidate -> candidate.topic().equals(message.topic()))
                .limit(1)
                .anyMatch(message::equals);
        if (isNext ? required.remove(message) : optional.remove(message)) {
            received.add(message);
        } else if (received.contains(message) && mayRepeat.test(message)) {
            duplicates++;
        } else {
            throw new AssertionError("received " + message + (received.contains(message) ? " again" : "")
                    + ", but expected " + required);
        }
    }
}
