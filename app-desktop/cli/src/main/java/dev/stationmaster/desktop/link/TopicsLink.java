package dev.stationmaster.desktop.link;

import dev.stationmaster.gateway.contract.ClearRetained;
import dev.stationmaster.gateway.contract.TopicDetail;
import dev.stationmaster.gateway.contract.TopicSeries;
import dev.stationmaster.gateway.contract.TopicTree;

/// The part of a [ConsoleLink] that shows MQTT topics and clears retained messages.
public interface TopicsLink {
    TopicTree tree(TopicTree.Query query);

    TopicDetail detail(String topic);

    /// @param field `""` for the payload itself
    TopicSeries series(String topic, String field, long sinceMillis);

    /// What [#clearRetained] would do.
    ClearRetained.Result countRetained(String filter);

    /// Clears all that match, in as many requests as that takes.
    ClearRetained.Result clearRetained(String filter);
}
