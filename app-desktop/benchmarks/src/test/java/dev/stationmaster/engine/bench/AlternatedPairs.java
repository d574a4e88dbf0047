package dev.stationmaster.engine.bench;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;

/// Takes a measurement on this broker and on a peer in turn, and prints each pair and the medians.
record AlternatedPairs(String peer, int pairs) {
    /// Pair 0 is the cold one, and is not part of the medians. The broker that goes first changes with each pair.
    void run(String unit, Callable<Double> ours, Callable<Double> theirs) throws Exception {
        List<Callable<Double>> sides = List.of(ours, theirs);
        double[][] values = new double[2][pairs];
        double[] ratios = new double[pairs];
        for (int pair = 0; pair <= pairs; pair++) {
            double[] taken = new double[2];
            for (int turn = 0; turn < 2; turn++) {
                int side = (pair + turn) % 2;
                taken[side] = sides.get(side).call();
            }
            print(pair == 0 ? "cold" : "pair " + pair, taken[0], taken[1], taken[0] / taken[1], unit);
            if (pair > 0) {
                values[0][pair - 1] = taken[0];
                values[1][pair - 1] = taken[1];
                ratios[pair - 1] = taken[0] / taken[1];
            }
        }
        print("median", median(values[0]), median(values[1]), median(ratios), unit);
    }

    private void print(String label, double ours, double theirs, double ratio, String unit) {
        System.out.printf(
                Locale.ROOT,
                "%-8s Stationmaster %,.1f, %s %,.1f %s; ratio %.2f%n",
                label,
                ours,
                peer,
                theirs,
                unit,
                ratio);
    }

    static double median(double[] values) {
        double[] sorted = Arrays.stream(values).sorted().toArray();
        return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }
}
