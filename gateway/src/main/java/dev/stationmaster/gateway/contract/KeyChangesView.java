package dev.stationmaster.gateway.contract;

import java.util.List;

/// The changes to a bucket after a revision, oldest first.
///
/// @param revision `after` for the next request
/// @param skipped revisions of any key that were replaced before this request, or exceed its limit
public record KeyChangesView(List<KeyRevision> changes, long revision, long skipped) {}
