package dev.stationmaster.desktop.feature.schemas;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.link.LinkException;
import dev.stationmaster.desktop.preview.PreviewLink;
import dev.stationmaster.desktop.task.DirectTaskRunner;
import dev.stationmaster.gateway.contract.SchemaTrial;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ImpactModelTest {
    private final DirectTaskRunner runner = new DirectTaskRunner();
    private final PreviewLink link = new PreviewLink() {
        @Override
        public SchemaTrial trySchema(String name, SchemaTrial.Request request) {
            if ("silent".equals(request.station())) {
                throw LinkException.unreachable("timed out");
            }
            return super.trySchema(name, request);
        }
    };
    private final ImpactModel model = new ImpactModel(() -> link, runner);

    @Test
    void everyStationIsValidatedAndAFailureIsNotReportedAsSafe() {
        model.validate("order", 2, List.of("a", "silent", "c", "d", "e", "f"));

        assertThat(model.resultsProperty().get())
                .hasSize(6)
                .noneMatch(ImpactModel.Result::isPending)
                .filteredOn(ImpactModel.Result::isRisky)
                .containsExactly(new ImpactModel.Result("silent", null, "timed out"));
    }

    @Test
    void aLateResultForAnotherVersionIsDiscarded() {
        List<Integer> shown = new ArrayList<>();
        model.resultsProperty()
                .subscribe(results -> results.stream()
                        .filter(result -> !result.isPending())
                        .forEach(result -> shown.add(result.trial().version())));
        runner.hold();
        model.validate("order", 2, List.of("orders"));
        model.validate("order", 3, List.of("orders"));
        runner.release();

        assertThat(shown).containsExactly(3);
    }
}
