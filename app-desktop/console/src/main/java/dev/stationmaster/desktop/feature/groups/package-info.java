/// Consumer groups: all of them, and each one with its partitions, its members and its position.
@NullMarked
package dev.stationmaster.desktop.feature.groups;

import org.jspecify.annotations.NullMarked;
