package dev.stationmaster.desktop.control;

/// Where things stand on the railway map: three fixed columns, rows spread evenly, what does not fit folded away.
///
/// @param top offset of the first row of the column
/// @param pitch distance from row to row
/// @param shown rows that are drawn; the others are told as "n more"
record RailwayLayout(double top, double pitch, int shown) {
    static final double PRODUCER_HEIGHT = 56;
    static final double PLATFORM_HEIGHT = 62;
    static final double GROUP_HEIGHT = 76;
    static final double SIDE = 18;
    static final double HEAD = 34;
    static final double FOOT = 28;
    static final int ROWS = 8;
    private static final double GAP = 20;

    /// How wide the boxes of each column are. In a small window they give way to the lines between them.
    record Columns(double producer, double platform, double group) {
        private static final double NARROW = 720;
        private static final double WIDE = 1000;
        private static final double LINE_MIN = 120;

        /// Widens the outer columns toward the wanted widths, as far as the lines between the columns allow.
        Columns widened(double width, double wantedProducer, double wantedGroup) {
            double free = Math.max(0, width - 2 * SIDE - 2 * LINE_MIN - producer - platform - group);
            double left = Math.max(0, Math.ceil(wantedProducer) - producer);
            double right = Math.max(0, Math.ceil(wantedGroup) - group);
            double toLeft = Math.floor(Math.min(left, Math.max(free / 2, free - right)));
            return new Columns(producer + toLeft, platform, group + Math.floor(Math.min(right, free - toLeft)));
        }

        boolean isNarrow() {
            return platform < 240;
        }

        static Columns of(double width) {
            double air = Math.clamp((width - NARROW) / (WIDE - NARROW), 0, 1);
            return new Columns(Math.floor(146 + 54 * air), Math.floor(166 + 84 * air), Math.floor(176 + 14 * air));
        }
    }

    /// The height that shows the longest column whole, up to [#ROWS] rows.
    static double wantedHeight(RailwayPlan plan) {
        double producers = column(plan.producers().size(), PRODUCER_HEIGHT);
        double platforms = column(plan.platforms().size(), PLATFORM_HEIGHT);
        double groups = column(plan.groups().size(), GROUP_HEIGHT);
        return HEAD + Math.max(producers, Math.max(platforms, groups)) + FOOT;
    }

    static RailwayLayout of(int count, double boxHeight, double height) {
        double room = height - HEAD - FOOT;
        int fitting = Math.max(1, (int) Math.floor((room + 8) / (boxHeight + 8)));
        int shown = Math.min(count, Math.min(fitting, ROWS));
        if (shown == 0) {
            return new RailwayLayout(HEAD, 0, 0);
        }
        double loose = shown == 1 ? 0 : (room - shown * boxHeight) / (shown - 1);
        double gap = Math.clamp(loose, 8, boxHeight + 52);
        double used = shown * boxHeight + (shown - 1) * gap;
        return new RailwayLayout(HEAD + Math.max(0, (room - used) / 2), boxHeight + gap, shown);
    }

    double y(int row) {
        return top + row * pitch;
    }

    private static double column(int count, double boxHeight) {
        int rows = Math.clamp(count, 1, ROWS);
        return rows * boxHeight + (rows - 1) * GAP;
    }
}
