package dev.stationmaster.engine.amqp;

import dev.stationmaster.engine.amqpcodec.FieldTable;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The bindings of one exchange. One thread writes; any may read.
///
/// Each binding is filed under the words of its key before the first wildcard. A lookup tries each beginning of the
/// routing key, so it tests few bindings, and the index needs no more memory than the keys.
final class BindingIndex {
    /// By prefix, then by record key.
    private final Map<String, Map<String, Entry>> entries = new ConcurrentHashMap<>();

    private final AtomicInteger wildcardCount = new AtomicInteger();

    private record Entry(Binding binding, boolean hasWildcard) {}

    void put(String recordKey, Binding binding) {
        String prefix = prefixOf(binding.key());
        Entry entry = new Entry(binding, !prefix.equals(binding.key()));
        if (entries.computeIfAbsent(prefix, _ -> new ConcurrentHashMap<>(2)).put(recordKey, entry) == null
                && entry.hasWildcard()) {
            wildcardCount.incrementAndGet();
        }
    }

    void remove(String recordKey, Binding binding) {
        entries.computeIfPresent(prefixOf(binding.key()), (_, filed) -> {
            Entry removed = filed.remove(recordKey);
            if (removed != null && removed.hasWildcard()) {
                wildcardCount.decrementAndGet();
            }
            return filed.isEmpty() ? null : filed;
        });
    }

    boolean isEmpty() {
        return entries.isEmpty();
    }

    /// May report a binding more than once.
    void forEachMatch(Exchange.Type type, String routingKey, FieldTable headers, Consumer<Binding> action) {
        switch (type) {
            case DIRECT -> visit(prefixOf(routingKey), binding -> binding.key().equals(routingKey), action);
            case FANOUT -> visitAll(_ -> true, action);
            case HEADERS -> visitAll(binding -> binding.matches(headers), action);
            case TOPIC -> visitTopic(routingKey, action);
        }
    }

    private void visitTopic(String routingKey, Consumer<Binding> action) {
        if (wildcardCount.get() == 0) {
            visit(routingKey, _ -> true, action);
            return;
        }
        String[] words = wordsOf(routingKey);
        Predicate<Binding> isMatch = binding -> matches(wordsOf(binding.key()), words);
        visit("", isMatch, action);
        for (int dot = routingKey.indexOf('.'); dot >= 0; dot = routingKey.indexOf('.', dot + 1)) {
            visit(routingKey.substring(0, dot), isMatch, action);
        }
        visit(routingKey, isMatch, action);
    }

    private void visitAll(Predicate<Binding> isMatch, Consumer<Binding> action) {
        entries.keySet().forEach(prefix -> visit(prefix, isMatch, action));
    }

    private void visit(String prefix, Predicate<Binding> isMatch, Consumer<Binding> action) {
        for (Entry entry : entries.getOrDefault(prefix, Map.of()).values()) {
            if (isMatch.test(entry.binding())) {
                action.accept(entry.binding());
            }
        }
    }

    private static String prefixOf(String key) {
        if (key.indexOf('*') < 0 && key.indexOf('#') < 0) {
            return key;
        }
        return Stream.of(wordsOf(key))
                .takeWhile(word -> !word.equals("*") && !word.equals("#"))
                .collect(Collectors.joining("."));
    }

    private static String[] wordsOf(String key) {
        return key.isEmpty() ? new String[0] : key.split("\\.", -1);
    }

    /// `*` is one word and `#` any number. Only the latest `#` is ever tried again, so the time is at most quadratic.
    private static boolean matches(String[] pattern, String[] words) {
        int inPattern = 0;
        int inWords = 0;
        int lastHash = -1;
        int hashEnd = 0;
        while (inWords < words.length) {
            String wanted = inPattern < pattern.length ? pattern[inPattern] : null;
            if ("#".equals(wanted)) {
                lastHash = inPattern++;
                hashEnd = inWords;
            } else if ("*".equals(wanted) || words[inWords].equals(wanted)) {
                inPattern++;
                inWords++;
            } else if (lastHash >= 0) {
                inPattern = lastHash + 1;
                inWords = ++hashEnd;
            } else {
                return false;
            }
        }
        while (inPattern < pattern.length && pattern[inPattern].equals("#")) {
            inPattern++;
        }
        return inPattern == pattern.length;
    }
}
