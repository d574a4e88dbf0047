/// What crosses the border of a node's process, as JSON: one class for who writes it and who reads it.
///
/// Second public face of this module beside the root package. Component names are the JSON names, bytes are base64.
@NullMarked
package dev.stationmaster.engine.contract;

import org.jspecify.annotations.NullMarked;
