/// Tells people elsewhere what needs them: [Notifier] looks every few seconds for dead letters, groups that lag and
/// nodes that are away, and each target has an [Outlet] with a thread of its own, so that none waits for another.
///
/// Of several gateways, only the primary sends; the others keep [StandbyNotices] for a takeover.
@NullMarked
package dev.stationmaster.gateway.notify;

import org.jspecify.annotations.NullMarked;
