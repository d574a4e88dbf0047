package dev.stationmaster.engine.bench;

/// A figure of a workload that is a row of the [Summary].
record Headline(String figure, String label) {
    /// Only the names of rates end in `/s`; every other headline is a cost.
    boolean isHigherBetter() {
        return figure.endsWith("/s");
    }
}
