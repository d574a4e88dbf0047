package dev.stationmaster.engine.contract;

import java.time.Duration;

/// The long poll with which a gateway waits for a change on an idle node. Request and response are empty.
public final class ActivityRequest {
    /// After this long, a node responds even without a change.
    public static final Duration HOLD = Duration.ofSeconds(30);

    private ActivityRequest() {}

    public static String subject(int node) {
        return "$SM.NODE." + node + ".ACTIVITY";
    }
}
