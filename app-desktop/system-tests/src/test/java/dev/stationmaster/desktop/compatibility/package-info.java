/// Tests that this build keeps the promises of earlier releases. See `storage-formats.md`.
package dev.stationmaster.desktop.compatibility;
