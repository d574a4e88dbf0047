package dev.stationmaster.engine.bench;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

/// Takes a measurement on this broker and on a peer in turn, and prints each pair and the medians with their ranges.
record AlternatedPairs(String peer, int pairs) {
    private record Pair(double ours, double theirs) {}

    void run(String unit, Callable<Double> ours, Callable<Double> theirs) throws Exception {
        run(() -> Map.of(unit, ours.call()), () -> Map.of(unit, theirs.call()));
    }

    /// Pair 0 is the cold one, and is not part of the medians. The broker that goes first changes with each pair.
    void run(Callable<Map<String, Double>> ours, Callable<Map<String, Double>> theirs) throws Exception {
        Map<String, List<Pair>> warm = new LinkedHashMap<>();
        for (int number = 0; number <= pairs; number++) {
            List<Map<String, Double>> taken = number % 2 == 0
                    ? List.of(ours.call(), theirs.call())
                    : List.of(theirs.call(), ours.call()).reversed();
            for (String figure : taken.getFirst().keySet()) {
                var pair =
                        new Pair(taken.getFirst().get(figure), taken.getLast().get(figure));
                print(number == 0 ? "cold" : "pair " + number, figure, List.of(pair));
                if (number > 0) {
                    warm.computeIfAbsent(figure, _ -> new ArrayList<>()).add(pair);
                }
            }
        }
        warm.forEach((figure, values) -> print("median", figure, values));
    }

    private void print(String label, String figure, List<Pair> values) {
        System.out.printf(
                "%-8s %s: Stationmaster %s, %s %s; ratio %s%n",
                label,
                figure,
                Summary.cell(values.stream().map(Pair::ours).toList()),
                peer,
                Summary.cell(values.stream().map(Pair::theirs).toList()),
                Summary.cell(
                        values.stream().map(pair -> pair.ours() / pair.theirs()).toList()));
    }
}
