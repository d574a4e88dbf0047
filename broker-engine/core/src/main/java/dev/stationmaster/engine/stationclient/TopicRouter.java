package dev.stationmaster.engine.stationclient;

import java.util.List;

/// Decides which other stations get a copy of a message that is published to a topic. Thread-safe; must not block.
public interface TopicRouter {
    /// The copies are stored without checking the publisher's rights on their stations.
    ///
    /// @return at most one copy for each station, and none for the station of the original
    List<Publication> copiesOf(Publication original, TopicRights publisher);

    /// Whether the station was created for a queue. Its name then has no effect on topics.
    boolean isQueue(Station station);
}
