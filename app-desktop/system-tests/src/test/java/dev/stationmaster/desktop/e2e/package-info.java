/// The started product as processes, driven from outside by its own command line and by unmodified clients.
/// What is promised to clients is tried line by line in `src/test/promises`; see `testing.md`.
@NullMarked
package dev.stationmaster.desktop.e2e;

import org.jspecify.annotations.NullMarked;
