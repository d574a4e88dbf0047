package dev.stationmaster.desktop.feature.stations;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.i18n.TypedNumbers;
import dev.stationmaster.engine.input.Durations;
import dev.stationmaster.engine.input.InvalidInputException;
import dev.stationmaster.engine.input.Sizes;
import java.time.Duration;

/// Parses a duration, size or count that is typed next to a choice of units.
final class TypedAmount {
    private TypedAmount() {}

    /// A unit in the text, as in `1.5 GB`, overrides the selected one.
    static boolean hasUnit(String text) {
        return text.chars().anyMatch(Character::isLetter);
    }

    /// Returns milliseconds, bytes or messages.
    ///
    /// @param name names the field in errors
    /// @param resolution the result must be a multiple of this unit
    /// @throws InvalidInputException when the text is not such an amount
    static long parse(String name, String text, Unit selected, Unit resolution) {
        if (selected == Unit.MESSAGES) {
            return TypedNumbers.whole(text)
                    .orElseThrow(() -> new InvalidInputException(t("create.number", name, text)));
        }
        String withUnit = hasUnit(text) ? text : text + selected.word;
        Duration duration;
        try {
            if (resolution == Unit.BYTES) {
                return Sizes.parse(withUnit);
            }
            duration = Durations.parse(withUnit);
        } catch (InvalidInputException e) {
            throw new InvalidInputException(name + ": " + e.getMessage(), e);
        }
        long millis = duration.toMillis();
        if (millis % resolution.size != 0 || !duration.equals(Duration.ofMillis(millis))) {
            throw new InvalidInputException(t("create.resolution", name, withUnit, resolution.word));
        }
        return millis;
    }
}
