/// The types in which HTTP endpoints are declared. They are plain data, shared by the server and its Java client.
@NullMarked
package dev.stationmaster.gateway.endpoint;

import org.jspecify.annotations.NullMarked;
