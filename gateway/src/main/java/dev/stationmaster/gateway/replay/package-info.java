/// The replay job: sends stored messages, dead letters or an uploaded export to a group, station, topic or
/// exchange.
@NullMarked
package dev.stationmaster.gateway.replay;

import org.jspecify.annotations.NullMarked;
