/// The dialogs that back up and restore a cluster.
@NullMarked
package dev.stationmaster.desktop.feature.backup;

import org.jspecify.annotations.NullMarked;
