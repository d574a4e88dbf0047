/// The list of clusters and the login to a remote one.
@NullMarked
package dev.stationmaster.desktop.feature.clusters;

import org.jspecify.annotations.NullMarked;
