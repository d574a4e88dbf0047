package dev.stationmaster.gateway.contract;

/// A change of the number of nodes that has not finished.
///
/// @param step from 1 to `steps`; both are 0 while the nodes report none
/// @param detail what is being done or waited for, as a sentence
public record ScaleProgress(int from, int to, int step, int steps, String detail) {}
