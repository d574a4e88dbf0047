package dev.stationmaster.desktop.e2e;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/// What the workers of one group have logged, in order of time, and where that breaks the order of a key. Each key's
/// messages are numbered from 1. Thread-safe.
final class WorkerLog {
    private final Map<String, Integer> highestStarted = new HashMap<>();
    private final Set<Item> done = new HashSet<>();
    private final List<String> violations = new ArrayList<>();
    private int starts;

    private record Item(String key, int number) {
        static Item parse(String payload) {
            JsonNode json = Product.JSON.readTree(payload);
            return new Item(json.get("customer").asString(), json.get("number").asInt());
        }

        @Override
        public String toString() {
            return key + " number " + number;
        }
    }

    static String payload(String key, int number) {
        return "{\"customer\":\"" + key + "\",\"number\":" + number + "}";
    }

    /// A worker has received the message.
    synchronized void onStart(String payload) {
        Item item = Item.parse(payload);
        starts++;
        if (item.number > 1 && !done.contains(new Item(item.key, item.number - 1))) {
            violations.add(item + " started before its predecessor was done");
        }
        int highest = highestStarted.merge(item.key, item.number, Math::max);
        if (highest > item.number) {
            violations.add(item + " started after number " + highest);
        }
    }

    /// A worker is about to acknowledge the message.
    synchronized void onDone(String payload) {
        done.add(Item.parse(payload));
    }

    /// Distinct messages.
    synchronized int doneCount() {
        return done.size();
    }

    synchronized int startCount() {
        return starts;
    }

    synchronized List<String> violations(String keyPrefix) {
        return violations.stream().filter(text -> text.startsWith(keyPrefix)).toList();
    }
}
