package dev.stationmaster.desktop.i18n;

/// The unit in which an estimated time and both ends of its range are shown. Values are rounded to the nearest, with
/// a decimal where whole units would distort the range. The dashboard's `estimate` in `figures.js` does the same.
enum EstimateUnit {
    SECONDS("s", 1000),
    MINUTES("min", 60_000),
    HOURS("h", 3_600_000),
    DAYS("d", 86_400_000);

    private final String symbol;
    private final long millis;

    EstimateUnit(String symbol, long millis) {
        this.symbol = symbol;
        this.millis = millis;
    }

    /// The largest unit of which the estimate has at least two.
    static EstimateUnit of(long estimateMillis) {
        EstimateUnit largest = SECONDS;
        for (EstimateUnit unit : values()) {
            largest = estimateMillis >= 2 * unit.millis ? unit : largest;
        }
        return largest;
    }

    String format(long valueMillis) {
        return number(valueMillis) + " " + symbol;
    }

    String number(long valueMillis) {
        long tenths = Math.round(10.0 * valueMillis / millis);
        return this == SECONDS || tenths >= 100 || tenths % 10 == 0
                ? Figures.count(Math.max(1, Math.round((double) valueMillis / millis)))
                : tenths / 10 + "." + tenths % 10;
    }
}
