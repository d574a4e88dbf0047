package dev.stationmaster.desktop.link;

import dev.stationmaster.gateway.api.TopicEndpoints;
import dev.stationmaster.gateway.contract.ClearRetained;
import dev.stationmaster.gateway.contract.TopicDetail;
import dev.stationmaster.gateway.contract.TopicSeries;
import dev.stationmaster.gateway.contract.TopicTree;

/// A [TopicsLink] on the management API.
public record HttpTopicsLink(ApiClient api) implements TopicsLink {
    @Override
    public TopicTree tree(TopicTree.Query query) {
        return api.send(TopicEndpoints.TREE.call().body(query));
    }

    @Override
    public TopicDetail detail(String topic) {
        return api.send(TopicEndpoints.VALUE.call().query(TopicEndpoints.TOPIC, topic));
    }

    @Override
    public TopicSeries series(String topic, String field, long sinceMillis) {
        return api.send(TopicEndpoints.HISTORY
                .call()
                .query(TopicEndpoints.TOPIC, topic)
                .queryIfSet(TopicEndpoints.FIELD, field)
                .query(TopicEndpoints.SINCE, sinceMillis));
    }

    @Override
    public ClearRetained.Result countRetained(String filter) {
        return api.send(TopicEndpoints.CLEAR.call().body(new ClearRetained(filter, true)));
    }

    @Override
    public ClearRetained.Result clearRetained(String filter) {
        long cleared = 0;
        long remainingBefore;
        ClearRetained.Result last = new ClearRetained.Result(0, Long.MAX_VALUE, 0, false);
        // Devices may retain messages faster than they are cleared.
        do {
            remainingBefore = last.remaining();
            last = api.send(TopicEndpoints.CLEAR.call().body(new ClearRetained(filter, false)));
            cleared += last.cleared();
        } while (last.remaining() > 0 && last.remaining() < remainingBefore);
        return new ClearRetained.Result(cleared, last.remaining(), last.forbidden(), last.truncated());
    }
}
