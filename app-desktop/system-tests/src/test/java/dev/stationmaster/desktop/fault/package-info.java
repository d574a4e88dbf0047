/// Disk and clock faults for the unmodified processes of a test cluster. Used by the test's thread.
package dev.stationmaster.desktop.fault;
