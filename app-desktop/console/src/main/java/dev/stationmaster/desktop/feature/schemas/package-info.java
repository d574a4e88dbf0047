/// What messages must look like: schemas, their versions, and the stations that hold messages to them.
@NullMarked
package dev.stationmaster.desktop.feature.schemas;

import org.jspecify.annotations.NullMarked;
