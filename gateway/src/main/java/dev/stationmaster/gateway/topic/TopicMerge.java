package dev.stationmaster.gateway.topic;

import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/// Merges iterators that are in [TopicOrder]. Equal topics follow each other.
///
/// @param <S> names the origin of an iterator
final class TopicMerge<S> implements Iterator<String> {
    private final PriorityQueue<Input<S>> waiting =
            new PriorityQueue<>((one, other) -> TopicOrder.compare(one.head, other.head));

    /// The input with the lowest head. It stays outside the queue, because it usually has the next topic too.
    private @Nullable Input<S> lowest;

    private static final class Input<S> {
        final S source;
        final Iterator<String> rest;
        String head;

        Input(S source, Iterator<String> topics) {
            this.source = source;
            this.rest = topics;
            this.head = topics.next();
        }
    }

    void add(S source, Iterator<String> topics) {
        if (topics.hasNext()) {
            waiting.add(new Input<>(source, topics));
            if (lowest != null) {
                waiting.add(lowest);
            }
            lowest = waiting.poll();
        }
    }

    @Override
    public boolean hasNext() {
        return lowest != null;
    }

    /// The topic that [#next] will return.
    String peek() {
        return Objects.requireNonNull(lowest).head;
    }

    /// The origin of [#peek].
    S source() {
        return Objects.requireNonNull(lowest).source;
    }

    @Override
    public String next() {
        Input<S> input = lowest;
        if (input == null) {
            throw new NoSuchElementException();
        }
        String topic = input.head;
        if (!input.rest.hasNext()) {
            lowest = waiting.poll();
            return topic;
        }
        input.head = input.rest.next();
        Input<S> second = waiting.peek();
        if (second != null && TopicOrder.compare(second.head, input.head) < 0) {
            lowest = waiting.poll();
            waiting.add(input);
        }
        return topic;
    }
}
