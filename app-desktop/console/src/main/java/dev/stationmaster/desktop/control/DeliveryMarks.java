package dev.stationmaster.desktop.control;

import dev.stationmaster.desktop.ordering.JourneyStory;

/// The mark of each disposition that a message can have in a group.
public final class DeliveryMarks {
    private DeliveryMarks() {}

    public static Glyph glyph(String disposition) {
        return switch (tone(disposition)) {
            case "ok" -> Glyph.DOT;
            case "accent" -> Glyph.HALF;
            case "bad" -> Glyph.CROSS;
            case "warn" -> Glyph.TRIANGLE;
            default -> Glyph.RING;
        };
    }

    public static String tone(String disposition) {
        return JourneyStory.tone(disposition);
    }
}
