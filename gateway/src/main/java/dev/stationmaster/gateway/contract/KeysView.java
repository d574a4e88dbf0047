package dev.stationmaster.gateway.contract;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// A page of keys with their current revisions, most recently changed first. A page may be short or empty although
/// more follow, because the time for each is limited.
///
/// @param next `before` for the next page; null on the last one
/// @param damaged revisions that could not be read
public record KeysView(List<KeyRevision> keys, @Nullable Long next, List<Long> damaged) {}
