package dev.stationmaster.gateway.topic;

import dev.stationmaster.engine.contract.RetainedRequests;
import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.engine.message.MessageTopics;
import dev.stationmaster.gateway.contract.Rights;
import dev.stationmaster.gateway.watch.Picture;
import java.util.function.BiPredicate;

/// A caller's rights on topics, by the stations that exist now. Immutable.
final class TopicAccess {
    private final Rights rights;
    private final Picture picture;
    private final BiPredicate<String, String> readable;

    TopicAccess(Rights rights, Picture picture) {
        this.rights = rights;
        this.picture = picture;
        this.readable = rights.readsAll() ? (_, _) -> true : rights.readableTopics();
    }

    String user() {
        return rights.user();
    }

    /// Where the topic's next message would be stored.
    String stationOf(String topic) {
        int slash = topic.indexOf('/');
        String first = slash < 0 ? topic : topic.substring(0, slash);
        boolean isStation = !StationsReply.isStream(first)
                && picture.byName().containsKey(first)
                && picture.queues().of(first).isEmpty();
        return isStation ? first : MessageTopics.DEFAULT_STATION;
    }

    boolean mayReadSomeOf(String station) {
        return rights.mayReadSomeTopics(station);
    }

    boolean mayRead(String station, String topic) {
        return readable.test(station, topic);
    }

    /// As for a subscriber: on its station now, and on the one into which it was published.
    boolean mayRead(RetainedRequests.Change retained) {
        return rights.readsAll()
                || (mayRead(retained.station(), retained.topic())
                        && mayRead(stationOf(retained.topic()), retained.topic()));
    }

    /// As for a publisher of an empty retained message.
    boolean mayClear(String topic) {
        return rights.mayWriteTopic(stationOf(topic), topic);
    }
}
