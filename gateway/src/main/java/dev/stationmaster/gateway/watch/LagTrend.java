package dev.stationmaster.gateway.watch;

/// The smoothed net rate of a consumer group: messages arriving minus messages acknowledged.
///
/// @param perSecond 0 if the change cannot be distinguished from noise
/// @param margin the uncertainty of `perSecond` in each direction
/// @param lag the lag now, extrapolated if the latest readings are missing
/// @param isNewHigh whether the lag of the last seconds exceeds that of the rest of the minute
record LagTrend(double perSecond, double margin, double lag, boolean isNewHigh) {
    /// With a rate that was measured from step to step.
    LagTrend falling(double ratePerSecond, long currentLag) {
        return new LagTrend(-ratePerSecond, margin, (double) currentLag, false);
    }
}
