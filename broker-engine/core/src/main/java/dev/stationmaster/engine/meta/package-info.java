/// The meta group: names of streams and stations, their ids, subjects and placement, members, and the copies of users
/// and of the schemas that stations have.
@NullMarked
package dev.stationmaster.engine.meta;

import org.jspecify.annotations.NullMarked;
