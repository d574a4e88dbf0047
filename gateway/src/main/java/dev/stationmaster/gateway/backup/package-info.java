/// Backups of a running cluster: the file format, taking one, verifying it and restoring it. See docs/backup.md.
@NullMarked
package dev.stationmaster.gateway.backup;

import org.jspecify.annotations.NullMarked;
