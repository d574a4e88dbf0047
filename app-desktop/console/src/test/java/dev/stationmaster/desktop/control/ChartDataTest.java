package dev.stationmaster.desktop.control;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.control.ChartData.Event;
import dev.stationmaster.desktop.control.ChartData.Series;
import dev.stationmaster.desktop.control.ChartData.Style;
import dev.stationmaster.desktop.control.ChartData.Times;
import dev.stationmaster.desktop.control.ChartData.Unit;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ChartDataTest {
    private static final long END = Instant.parse("2026-03-29T08:00:10Z").toEpochMilli();
    private static final Times TIMES = new Times(END, 1000, 300_000);

    @Test
    void csvHasUnitsGapsAndEscapedEvents() {
        List<Event> events = List.of(new Event(END - 1100, "=cmd, joined"));
        ChartData lag = chart(Unit.MESSAGES, "lag", events, 12_000_000.0, null, 3.0);
        ChartData age = chart(Unit.MILLISECONDS, "oldest", events, 0.5, null, 100.0);

        assertThat(ChartCsv.of(List.of(lag, age)).lines())
                .containsExactly(
                        "time,lag (messages),oldest (ms),events",
                        "2026-03-29T08:00:08Z,12000000,0.5,",
                        "2026-03-29T08:00:09Z,,,\"'=cmd, joined\"",
                        "2026-03-29T08:00:10Z,3,100,");
    }

    @Test
    void theAxisSpansTheRangeAndReachesAnEventAfterTheLastSample() {
        assertThat(chart(Unit.MESSAGES, "lag", List.of(), 1.0).axis()).isEqualTo(new TimeAxis(END - 300_000, END));
        assertThat(chart(Unit.MESSAGES, "lag", List.of(new Event(END + 700, "late")), 1.0)
                        .axis())
                .isEqualTo(new TimeAxis(END - 300_000, END + 700));
    }

    @Test
    void denseEventsShareOneMarker() {
        List<Event> events = LongStream.of(10, 100, 116, 132, 148, 400)
                .mapToObj(at -> new Event(at, "event " + at))
                .toList();

        List<EventMarker> markers = EventMarker.merge(events, at -> (double) at);

        assertThat(markers).extracting(EventMarker::firstMillis).containsExactly(10L, 100L, 400L);
        assertThat(markers.get(1).label(ChartData.NONE))
                .startsWith("4 events from ")
                .endsWith("latest: event 148");
    }

    @Test
    void ticksAreAtRoundLocalTimes() {
        assertThat(labels(Duration.ofMinutes(5), 8, "Asia/Kolkata"))
                .containsExactly("13:26", "13:27", "13:28", "13:29", "13:30");
        assertThat(labels(Duration.ofDays(1), 4, "UTC")).containsExactly("12:00", "18:00", "Mar 29", "06:00");
        assertThat(labels(Duration.ofDays(7), 4, "UTC")).containsExactly("Mar 24", "Mar 26", "Mar 28");
    }

    @Test
    void anHourThatDaylightSavingTimeSkipsHasNoTick() {
        assertThat(labels(Duration.ofDays(1), 24, "Europe/Berlin")).containsSequence("Mar 29", "01:00", "03:00");
    }

    private static List<String> labels(Duration range, int countMax, String zone) {
        return new TimeAxis(END - range.toMillis(), END)
                .ticks(countMax, ZoneId.of(zone)).stream()
                        .map(TimeAxis.Tick::label)
                        .toList();
    }

    private static ChartData chart(Unit unit, String name, List<Event> events, Double... values) {
        return new ChartData(
                name, unit, List.of(new Series(name, "accent", Arrays.asList(values), Style.LINE)), events, TIMES);
    }
}
