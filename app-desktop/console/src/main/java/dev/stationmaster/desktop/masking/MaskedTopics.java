package dev.stationmaster.desktop.masking;

import dev.stationmaster.desktop.link.TopicsLink;
import dev.stationmaster.engine.contract.filter.FieldPath;
import dev.stationmaster.gateway.contract.ClearRetained;
import dev.stationmaster.gateway.contract.TopicDetail;
import dev.stationmaster.gateway.contract.TopicSeries;
import dev.stationmaster.gateway.contract.TopicTree;
import dev.stationmaster.gateway.contract.TopicValue;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Masks the values of topics. A topic's last level counts as a field name, so `password` masks all of `db/password`.
record MaskedTopics(TopicsLink link, FieldMask mask, MaskedViews views) implements TopicsLink {
    @Override
    public TopicTree tree(TopicTree.Query query) {
        TopicTree tree = link.tree(query);
        return tree.withRows(tree.rows().stream()
                .map(row -> row.withValue(value(row.path(), row.value())))
                .toList());
    }

    @Override
    public TopicDetail detail(String topic) {
        TopicDetail detail = link.detail(topic);
        return new TopicDetail(
                topic,
                detail.station(),
                detail.messages(),
                value(topic, detail.last()),
                value(topic, detail.retained()),
                detail.numericFields().stream()
                        .filter(field -> !isMasked(topic, field))
                        .toList());
    }

    @Override
    public TopicSeries series(String topic, String field, long sinceMillis) {
        return isMasked(topic, field) ? new TopicSeries(List.of(), false) : link.series(topic, field, sinceMillis);
    }

    @Override
    public ClearRetained.Result countRetained(String filter) {
        return link.countRetained(filter);
    }

    @Override
    public ClearRetained.Result clearRetained(String filter) {
        return link.clearRetained(filter);
    }

    private boolean isMasked(String topic, String field) {
        return mask.covers(topic.substring(topic.lastIndexOf('/') + 1))
                || (!field.isEmpty() && FieldPath.parse(field).steps().stream().anyMatch(mask::covers));
    }

    private @Nullable TopicValue value(String topic, @Nullable TopicValue value) {
        if (value == null) {
            return null;
        }
        return isMasked(topic, "")
                ? value.withPayload(MaskedViews.encode(FieldMask.MARK), null)
                : value.withPayload(views.payload(value.payload(), value.fields()), views.fields(value.fields()));
    }
}
