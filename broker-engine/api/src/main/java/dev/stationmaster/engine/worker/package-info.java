/// Threads that must neither die nor be waited for without a word. Known to all rooms, knows none.
@org.jspecify.annotations.NullMarked
package dev.stationmaster.engine.worker;
