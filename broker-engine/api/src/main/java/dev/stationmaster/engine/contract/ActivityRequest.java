package dev.stationmaster.engine.contract;

import java.time.Duration;

/// The long poll with which a gateway waits for a change on an idle node. The request is empty. So is the response,
/// unless it is [#PAUSED].
public final class ActivityRequest {
    /// After this long, a node responds even without a change.
    public static final Duration HOLD = Duration.ofSeconds(30);

    /// The response of a node that was suspended or hung while it held the request.
    public static final String PAUSED = "paused";

    private ActivityRequest() {}

    public static String subject(int node) {
        return "$SM.NODE." + node + ".ACTIVITY";
    }
}
