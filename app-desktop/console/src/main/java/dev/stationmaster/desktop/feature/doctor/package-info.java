/// The doctor's findings with their remedies, and the dialog that saves a diagnostics bundle.
@NullMarked
package dev.stationmaster.desktop.feature.doctor;

import org.jspecify.annotations.NullMarked;
