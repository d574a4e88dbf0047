package dev.stationmaster.desktop.traffic;

/// Receives the progress of a send or an order check, on the thread that runs it.
@FunctionalInterface
public interface ProgressListener {
    /// @param fraction from 0 to 1
    void report(double fraction, String detail);
}
