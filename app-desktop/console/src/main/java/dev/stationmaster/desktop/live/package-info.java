/// Values that follow the cluster, and how long somebody looks at them.
@NullMarked
package dev.stationmaster.desktop.live;

import org.jspecify.annotations.NullMarked;
