package dev.stationmaster.gateway.management;

import dev.stationmaster.gateway.api.TopicEndpoints;
import dev.stationmaster.gateway.topic.RetainedClearing;
import dev.stationmaster.gateway.topic.TopicSelection;
import dev.stationmaster.gateway.topic.TopicsQuery;

/// Serves [TopicEndpoints].
public final class TopicRoutes {
    private final TopicsQuery topics;
    private final RetainedClearing clearing;

    public TopicRoutes(TopicsQuery topics, RetainedClearing clearing) {
        this.topics = topics;
        this.clearing = clearing;
    }

    public void addTo(ApiRouter router) {
        router.add(
                TopicEndpoints.LIST,
                request -> topics.list(
                        TopicSelection.search(
                                TopicEndpoints.FILTER.of(request),
                                TopicEndpoints.RETAINED.of(request).equals("true")),
                        TopicEndpoints.AFTER.of(request),
                        TopicEndpoints.LIMIT.countOf(request),
                        request.rights()));
        router.add(TopicEndpoints.TREE, request -> topics.tree(request.body(), request.rights()));
        router.add(TopicEndpoints.VALUE, request -> topics.detail(TopicEndpoints.TOPIC.of(request), request.rights()));
        router.add(
                TopicEndpoints.HISTORY,
                request -> topics.series(
                        TopicEndpoints.TOPIC.of(request),
                        TopicEndpoints.FIELD.of(request),
                        TopicEndpoints.SINCE.of(request),
                        request.rights()));
        router.add(TopicEndpoints.CLEAR, request -> clearing.clear(request.body(), request.rights()));
    }
}
