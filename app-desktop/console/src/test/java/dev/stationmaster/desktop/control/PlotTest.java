package dev.stationmaster.desktop.control;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.control.Plot.Point;
import dev.stationmaster.testing.TestRun;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import javafx.scene.paint.Color;
import org.junit.jupiter.api.Test;

class PlotTest {
    private final Plot plot = new Plot(20, 10);

    @Test
    void aLineIsAsThickAsAskedForAndItsEdgesAreSmooth() {
        plot.line(List.of(new Point(0, 4.5), new Point(20, 4.5)), 2);
        plot.paint(Color.RED);

        assertThat(alphas(7)).containsExactly(0, 0, 0, 126, 255, 126, 0, 0, 0, 0);
        assertThat(pixel(7, 4)).isEqualTo(0xffff0000);
    }

    @Test
    void onePeakAmongManySamplesOfAColumnIsSeen() {
        List<Point> points = IntStream.range(0, 200)
                .mapToObj(sample -> new Point(sample / 10.0, sample == 105 ? 1.5 : 8.5))
                .toList();
        plot.line(points, 1.8);
        plot.paint(Color.RED);

        assertThat(alphas(10).subList(1, 9)).containsOnly(255);
        assertThat(alphas(13).subList(0, 7)).containsOnly(0);
    }

    @Test
    void theShadeReachesFromTheLineToTheFloor() {
        plot.shade(List.of(new Point(5, 2), new Point(10, 2)), 6);
        plot.paint(Color.BLUE);

        assertThat(alphas(7)).containsExactly(0, 0, 45, 45, 45, 45, 0, 0, 0, 0);
        assertThat(alphas(4)).containsOnly(0);
        assertThat(alphas(10)).containsOnly(0);
    }

    @Test
    void aLaterLineLiesOverAnEarlierOne() {
        plot.line(List.of(new Point(0, 4.5), new Point(20, 4.5)), 2);
        plot.paint(Color.RED);
        plot.line(List.of(new Point(7.5, 0), new Point(7.5, 10)), 2);
        plot.paint(Color.BLUE);

        assertThat(pixel(7, 4)).isEqualTo(0xff0000ff);
        assertThat(pixel(15, 4)).isEqualTo(0xffff0000);
    }

    @Test
    void whateverIsDrawnAlsoBeyondTheEdgesLeavesColoursWithinTheirAlpha() {
        Random random = new Random(TestRun.seed());
        for (int round = 0; round < TestRun.repetitions(200, 20_000); round++) {
            List<Point> points = new ArrayList<>();
            for (double x = -5; x < 25; x += random.nextInt(4) * random.nextDouble()) {
                points.add(new Point(x, random.nextDouble(-20, 30)));
            }
            plot.line(points, random.nextDouble(0.5, 6));
            plot.shade(points, random.nextDouble(-2, 12));
            plot.paint(Color.color(1, random.nextDouble(), random.nextDouble()));
            for (int pixel : plot.pixels()) {
                int brightest = Math.max((pixel >> 16) & 255, Math.max((pixel >> 8) & 255, pixel & 255));
                assertThat(brightest).as("round %d", round).isLessThanOrEqualTo(pixel >>> 24);
            }
        }
    }

    private int pixel(int x, int y) {
        return plot.pixels()[y * plot.width() + x];
    }

    private List<Integer> alphas(int x) {
        return IntStream.range(0, plot.height())
                .mapToObj(y -> pixel(x, y) >>> 24)
                .toList();
    }
}
