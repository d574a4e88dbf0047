/// Checks the README and the pages in `docs` against the product. See `contributing.md`.
package dev.stationmaster.desktop.manual;
