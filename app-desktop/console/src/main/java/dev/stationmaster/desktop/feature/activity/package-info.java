/// What people did to the cluster, and the work that it does on its own.
@NullMarked
package dev.stationmaster.desktop.feature.activity;

import org.jspecify.annotations.NullMarked;
