/// Numbered batches at both ends (architecture.md#origins): a node sends what it has for a group until it is
/// answered, and the
/// group
/// takes each batch once. Knows no streams: a command is bytes here.
@NullMarked
package dev.stationmaster.engine.origin;

import org.jspecify.annotations.NullMarked;
