package dev.stationmaster.gateway.watch;

/// A least-squares line through points that are added one at a time. Not thread-safe.
final class LineFit {
    private int count;
    private double meanX;
    private double meanY;
    private double sumXx;
    private double sumXy;
    private double sumYy;

    /// Uses Welford's update, which stays exact for small changes of large values.
    void add(double x, double y) {
        count++;
        double dx = x - meanX;
        double dy = y - meanY;
        meanX += dx / count;
        meanY += dy / count;
        sumXx += dx * (x - meanX);
        sumXy += dx * (y - meanY);
        sumYy += dy * (y - meanY);
    }

    double slope() {
        return sumXx == 0 ? 0 : sumXy / sumXx;
    }

    /// The sum of the squared residuals.
    double squaredError() {
        return Math.max(0, sumYy - slope() * sumXy);
    }

    /// The standard deviation of the points around the line.
    double deviation() {
        return count <= 2 ? 0 : Math.sqrt(squaredError() / (count - 2));
    }
}
