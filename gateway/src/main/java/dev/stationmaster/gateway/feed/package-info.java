/// The management API's feed on the WebSocket port. Nodes hold the connections and list their subscriptions; this
/// package publishes each key's snapshot, which is the response of a management route to the subscribing user.
@NullMarked
package dev.stationmaster.gateway.feed;

import org.jspecify.annotations.NullMarked;
