package dev.stationmaster.desktop.feature.stations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.preferences.ClusterPreferences;
import dev.stationmaster.desktop.preferences.Preferences;
import dev.stationmaster.gateway.contract.StationsView.Row;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StationLayoutTest {
    private static final Comparator<Row> BY_NAME = Comparator.comparing(Row::name);
    private static final List<Row> ROWS =
            List.of(row("a.x", 1L, "eu", "pii"), row("a.y", 2L, "eu"), row("b.x", null), row("solo", 4L));

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({
        "prod.billing.eu-west.v1, PREFIX_1, prod",
        "prod.billing.eu-west.v1, PREFIX_3, prod.billing.eu-west",
        "prod.billing, PREFIX_3, prod",
        "orders_eu-1, PREFIX_2, orders_eu",
        "stream:KV_flags, PREFIX_1, KV",
        "-eu, PREFIX_1, ''",
        "orders, PREFIX_1, ''"
    })
    void aPrefixEndsAtASeparator(String name, StationGrouping grouping, String prefix) {
        assertThat(String.join("", grouping.sections(row(name, 0L)))).isEqualTo(prefix);
    }

    @Test
    void aStationIsUnderEachOfItsTagsAndACollapsedSectionKeepsOnlyItsHeading() {
        StationLayout layout = layout("local");
        layout.groupBy(StationGrouping.TAG);
        layout.toggleFavorites(List.of("solo"));
        assertThat(lines(layout))
                .containsExactly(
                        "[Favorites]", "solo", "[eu]", "a.x", "a.y", "[pii]", "a.x", "[No tag]", "b.x", "solo");

        layout.collapse(List.of("=eu", "others"));
        assertThat(lines(layout("local"))).containsExactly("[Favorites]", "solo", "[eu]", "[pii]", "a.x", "[No tag]");
    }

    @Test
    void favoritesComeFirstInTheirOwnClusterOnly() {
        layout("local").toggleFavorites(List.of("b.x", "solo"));
        assertThat(lines(layout("local"))).containsExactly("b.x", "solo", "a.x", "a.y");
        assertThat(lines(layout("prod.example:9000"))).containsExactly("a.x", "a.y", "b.x", "solo");

        layout("local").toggleFavorites(List.of("b.x"));
        assertThat(lines(layout("local"))).containsExactly("solo", "a.x", "a.y", "b.x");
    }

    @Test
    void aTotalWithAnUnknownPartIsUnknown() {
        assertThat(StationTotals.of("", ROWS.subList(0, 2)).messages()).isEqualTo(3);
        assertThat(StationTotals.of("", ROWS).messages()).isNull();
    }

    @Test
    void preferencesOfOtherReleasesAreReadAndKept() throws IOException {
        Path file = Files.writeString(
                folder.resolve("console.properties"),
                "tone=DARK\nplace=stations\nstation-grouping.local=BY_OWNER\ntable-columns.t.local=?\\n\\n-size\n");
        StationLayout layout = layout("local");
        assertThat(layout.grouping()).isEqualTo(StationGrouping.NONE);
        layout.toggleFavorites(List.of("solo"));

        ClusterPreferences saved = new ClusterPreferences(Preferences.read(file), "local");
        assertThat(saved.preferences().get("tone", "")).isEqualTo("DARK");
        assertThat(saved.place()).isEqualTo("stations");
        assertThat(saved.stationGrouping()).isEqualTo("BY_OWNER");
        assertThat(saved.tableColumns("t")).containsOnlyKeys("size");
    }

    private StationLayout layout(String cluster) {
        return new StationLayout(
                new ClusterPreferences(Preferences.read(folder.resolve("console.properties")), cluster));
    }

    private static List<String> lines(StationLayout layout) {
        return layout.arrange(ROWS, BY_NAME).keySet().stream()
                .map(line -> switch (line) {
                    case StationLine.Heading heading -> "[" + heading.title() + "]";
                    case StationLine.Station station -> station.name();
                })
                .toList();
    }

    private static Row row(String name, Long messages, String... tags) {
        return new Row(name, 1, 1, messages, 0L, 0.0, 0.0, 0, 0L, "", 0, 0L, "", "", "always", 0, List.of(tags));
    }
}
