package dev.stationmaster.desktop.feature.stations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.preview.PreviewLink;
import dev.stationmaster.gateway.contract.StationsView.Row;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StationFilterTest {
    private final List<Row> rows = new PreviewLink().stations().stations();

    @ParameterizedTest
    @CsvSource({
        "'', 'orders payments emails audit clicks inventory stream:EVENTS hello'",
        "'ORD', 'orders'",
        "'lag>1000', 'orders'",
        "'lag > 1 000', 'orders'",
        "'lag>1\u00a0000 ord', 'orders'",
        "'replicas<3', 'clicks hello'",
        "'size<900 TB ord', 'orders'",
        "'dead>0', 'orders payments'",
        "'copies<3', 'clicks hello'",
        "'dead>0 pay', 'payments'",
        "'messages=0', 'clicks'",
        "'lag >= 1000  ord', 'orders'",
        "'lag>x', 'orders payments emails audit clicks inventory stream:EVENTS hello'",
        "'nothing', ''"
    })
    void everythingTypedMustHold(String typed, String names) {
        assertThat(rows.stream().filter(StationFilter.of(typed)).map(Row::name))
                .containsExactly(names.isEmpty() ? new String[0] : names.split(" "));
    }

    @ParameterizedTest
    @CsvSource({
        "'lag>1000 dead>0 copies<3 eu orders', ''",
        "'lag>x', 'Invalid number in “lag>x”. Example: lag>1000'",
        "'orders lag>', 'Invalid number in “lag>”. Example: lag>1000'",
        "'lag>2,5', 'Invalid number in “lag>2,5”. Example: lag>1000'",
        "'in>2,500', 'Invalid number in “in>2,500”. Example: in>1000'",
        "'age>3', 'Unknown field in “age>3”. Expected one of: lag, dead, replicas, partitions, messages,"
                + " size, in, out, groups'",
    })
    void whatCanNotBeReadIsSaid(String typed, String problem) {
        assertThat(StationFilter.of(typed).problem()).isEqualTo(problem);
    }

    @Test
    void anUnknownFigureIsNeitherMoreNorLess() {
        assertThat(rows.stream().filter(StationFilter.of("lag<1")).map(Row::name))
                .contains("clicks")
                .doesNotContain("audit", "hello");
    }
}
