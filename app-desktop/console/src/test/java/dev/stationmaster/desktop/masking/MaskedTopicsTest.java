package dev.stationmaster.desktop.masking;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.i18n.TopicText;
import dev.stationmaster.desktop.link.TopicsLink;
import dev.stationmaster.desktop.preview.PreviewLink;
import dev.stationmaster.desktop.preview.PreviewTopics;
import dev.stationmaster.gateway.contract.TopicDetail;
import dev.stationmaster.gateway.contract.TopicTree;
import java.util.List;
import org.junit.jupiter.api.Test;

class MaskedTopicsTest {
    private final TopicsLink topics = MaskedViews.wrap(new PreviewLink(), new FieldMask(List.of("Humidity", "light")))
            .topics();

    @Test
    void aMaskedFieldIsNeitherShownNorPlotted() {
        TopicDetail detail = topics.detail(PreviewTopics.CLIMATE);

        assertThat(List.of(detail.last(), detail.retained()))
                .map(TopicText::preview)
                .containsOnly("{\"temperature\":-3.5,\"humidity\":\"••••••\"}");
        assertThat(detail.numericFields()).containsExactly("temperature");
        assertThat(topics.series(PreviewTopics.CLIMATE, "humidity", 0).points()).isEmpty();
    }

    @Test
    void theLastLevelCountsAsAField() {
        TopicTree tree = topics.tree(new TopicTree.Query("light", false, true, List.of(), null, 0, 10));

        assertThat(TopicText.preview(tree.rows().getFirst().value())).isEqualTo(FieldMask.MARK);
        assertThat(topics.detail("home/kitchen/light").numericFields()).isEmpty();
    }
}
