/// Netty handlers for HTTP that the broker's and the gateway's servers share.
@NullMarked
package dev.stationmaster.engine.net.http;

import org.jspecify.annotations.NullMarked;
