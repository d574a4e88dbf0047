package dev.stationmaster.desktop.control;

import dev.stationmaster.desktop.control.LanesChart.Axis;
import dev.stationmaster.desktop.control.LanesChart.Lane;
import dev.stationmaster.desktop.control.LanesChart.Mark;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/// The position of each delivery on the horizontal axis, as its age: 0 for the newest, in columns or milliseconds.
/// Counting from the newest keeps all positions when earlier deliveries are added. Immutable.
final class LaneLayout {
    private record Ref(int lane, int index, long atMillis) {}

    private final Axis axis;
    private final List<List<Mark>> marks;
    private final double[][] ages;

    /// The time of each column, newest first.
    private final List<Long> columnMillis = new ArrayList<>();

    private final long newestMillis;
    private final double span;

    LaneLayout(List<Lane> lanes, Axis axis) {
        this.axis = axis;
        marks = lanes.stream()
                .map(lane -> lane.marks().stream()
                        .filter(mark -> mark.sequence() != null)
                        .toList())
                .toList();
        ages = new double[lanes.size()][];
        List<Ref> all = new ArrayList<>();
        for (int lane = 0; lane < ages.length; lane++) {
            ages[lane] = new double[marks.get(lane).size()];
            for (int i = 0; i < ages[lane].length; i++) {
                all.add(new Ref(lane, i, marks.get(lane).get(i).atMillis()));
            }
        }
        all.sort(Comparator.comparingLong(Ref::atMillis));
        newestMillis = all.isEmpty() ? 0 : all.getLast().atMillis();
        place(all.reversed());
        span = all.isEmpty() ? 0 : ages[all.getFirst().lane()][all.getFirst().index()];
    }

    /// Lanes share a column until one of them needs it twice, so that no delivery is left of an older one.
    private void place(List<Ref> newestFirst) {
        int[] lastColumn = new int[ages.length];
        Arrays.fill(lastColumn, -1);
        for (Ref ref : newestFirst) {
            if (lastColumn[ref.lane()] == columnMillis.size() - 1) {
                columnMillis.add(ref.atMillis());
            }
            lastColumn[ref.lane()] = columnMillis.size() - 1;
            ages[ref.lane()][ref.index()] = axis == Axis.TIME ? newestMillis - ref.atMillis() : lastColumn[ref.lane()];
        }
    }

    boolean isEmpty() {
        return columnMillis.isEmpty();
    }

    /// The deliveries of a lane, oldest first.
    List<Mark> marks(int lane) {
        return marks.get(lane);
    }

    double age(int lane, int index) {
        return ages[lane][index];
    }

    /// The age of the oldest delivery.
    double span() {
        return span;
    }

    long newestMillis() {
        return newestMillis;
    }

    long millisAt(double age) {
        return axis == Axis.TIME
                ? newestMillis - Math.round(age)
                : columnMillis.get(Math.clamp(Math.round(age), 0, columnMillis.size() - 1));
    }

    /// The age of a moment; in columns, it lies between the two that surround it.
    double ageOf(long millis) {
        if (axis == Axis.TIME) {
            return newestMillis - millis;
        }
        return columnMillis.stream().takeWhile(column -> column >= millis).count() - 0.5;
    }

    /// The index of the lane's delivery that is closest to `age`, or -1 if it has none.
    int nearest(int lane, double age) {
        int best = -1;
        for (int i = 0; i < ages[lane].length; i++) {
            if (best < 0 || Math.abs(ages[lane][i] - age) <= Math.abs(ages[lane][best] - age)) {
                best = i;
            }
        }
        return best;
    }
}
