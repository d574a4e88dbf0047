package dev.stationmaster.engine.contract;

import java.util.List;

/// The response on all subjects of [ScaleRequest].
///
/// @param status after the request
/// @param moves the streams that must move, in response to a request to shrink; also with [#SHRINK_REQUIRED]
/// @param code one of the constants of this class, `""` on success
/// @param error why the request was refused, `""` on success
public record ScaleReply(ScaleStatus status, List<StreamMove> moves, String code, String error) {
    /// The request is malformed, or its sender is not root.
    public static final String INVALID = "invalid";

    /// Streams would lose replicas, and the request does not allow that.
    public static final String SHRINK_REQUIRED = "shrink-required";

    /// Another change is in progress, or this one can no longer be canceled.
    public static final String IN_PROGRESS = "in-progress";

    /// A node is down or runs an earlier release, or the meta group has no leader. The request may be repeated.
    public static final String UNAVAILABLE = "unavailable";

    public ScaleReply {
        moves = List.copyOf(moves);
    }
}
