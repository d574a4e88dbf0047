package dev.stationmaster.desktop.map;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.map.MapGraph.LineId;
import dev.stationmaster.desktop.map.MapLayout.Shape;
import dev.stationmaster.testing.TestRun;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import javafx.geometry.Dimension2D;
import javafx.geometry.Rectangle2D;
import org.junit.jupiter.api.Test;

class LayeredLayoutTest {
    /// With cycles, lines from a box to itself and boxes without lines.
    @Test
    void nothingOverlapsInAGrowingRandomSystem() {
        Random random = new Random(TestRun.seed());
        for (int round = 0; round < TestRun.repetitions(3, 100); round++) {
            Shape shape = new Shape(Map.of(), Map.of());
            MapLayout layout = MapLayout.EMPTY;
            for (int size = 6; size <= MapGraph.BOXES_MAX; size *= 2) {
                shape = grow(shape, size, random);
                layout = LayeredLayout.of(shape, layout);

                assertThat(layout.boxes().keySet()).isEqualTo(shape.boxes().keySet());
                assertThat(layout.tracks().keySet()).isEqualTo(shape.lines().keySet());
                assertSeparate(layout);
            }
        }
    }

    private static Shape grow(Shape before, int size, Random random) {
        Shape shape = new Shape(new LinkedHashMap<>(before.boxes()), new LinkedHashMap<>(before.lines()));
        while (shape.boxes().size() < size) {
            shape.boxes().put("b" + shape.boxes().size(), new Dimension2D(80 + random.nextInt(100), 36));
        }
        while (shape.lines().size() < size * 3 / 2) {
            shape.lines()
                    .put(
                            new LineId("b" + random.nextInt(size), "b" + random.nextInt(size), "route"),
                            new Dimension2D(46, 30));
        }
        return shape;
    }

    /// Positions are rounded, so neighbors may share a pixel.
    private static void assertSeparate(MapLayout layout) {
        List<Rectangle2D> all = Stream.concat(
                        layout.boxes().values().stream(),
                        layout.tracks().values().stream().map(MapLayout.Track::label))
                .map(at -> new Rectangle2D(at.getMinX() + 1, at.getMinY() + 1, at.getWidth() - 2, at.getHeight() - 2))
                .toList();
        assertThat(all).allMatch(new Rectangle2D(0, 0, layout.width(), layout.height())::contains);
        for (int i = 0; i < all.size(); i++) {
            assertThat(all.subList(0, i)).noneMatch(all.get(i)::intersects);
        }
    }
}
