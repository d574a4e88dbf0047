package dev.stationmaster.gateway.history;

/// What is kept over time. The code stands in files and never changes its meaning.
public enum Figure {
    STATION_IN(1, Kind.RATE),
    STATION_OUT(2, Kind.RATE),
    GROUP_UNDELIVERED(3, Kind.LEVEL),
    GROUP_ACK_PENDING(4, Kind.LEVEL),
    NODE_IN(5, Kind.RATE),
    NODE_OUT(6, Kind.RATE),
    NODE_CPU_PERCENT(7, Kind.RATE),
    NODE_MEMORY_BYTES(8, Kind.LEVEL),
    /// Age of the first message that a consumer group has not settled.
    GROUP_OLDEST_MILLIS(9, Kind.LEVEL),
    /// Of all stations together, as are the next three.
    CLUSTER_IN(10, Kind.RATE),
    CLUSTER_OUT(11, Kind.RATE),
    CLUSTER_LAG(12, Kind.LEVEL),
    CLUSTER_DEAD_LETTERS(13, Kind.LEVEL);

    /// Of a rate a longer step keeps the mean, of a level the highest: a lag that rose for a moment is still to be seen
    /// a week later.
    enum Kind {
        RATE,
        LEVEL;

        /// @param value of so many, NaN for none
        double together(double value, int count, double next) {
            return count == 0 ? next : this == RATE ? (value * count + next) / (count + 1) : Math.max(value, next);
        }
    }

    private final int code;
    private final Kind kind;

    Figure(int code, Kind kind) {
        this.code = code;
        this.kind = kind;
    }

    int code() {
        return code;
    }

    Kind kind() {
        return kind;
    }

    static Figure of(int code) {
        for (Figure figure : values()) {
            if (figure.code == code) {
                return figure;
            }
        }
        throw new IllegalArgumentException("Unknown metric code " + code + " in the metrics history");
    }
}
