/// Tests that this build keeps the promises of earlier releases. See `docs/storage-formats.md`.
package dev.stationmaster.desktop.compatibility;
