package dev.stationmaster.engine.schema.json;

import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/// What JSON values are, which are the same, and how people name them.
final class Values {
    private static final int SHOWN_MAX = 60;

    private Values() {}

    /// One of the constants of [Shape]; `1.0` is a whole number.
    static int type(JsonNode value) {
        return switch (value.getNodeType()) {
            case OBJECT -> Shape.OBJECT;
            case ARRAY -> Shape.LIST;
            case STRING -> Shape.TEXT;
            case BOOLEAN -> Shape.BOOLEAN;
            case NUMBER -> value.isIntegralNumber() || isWhole(value.doubleValue()) ? Shape.WHOLE : Shape.FRACTION;
            default -> Shape.NULL;
        };
    }

    private static boolean isWhole(double number) {
        return number == Math.rint(number);
    }

    /// Equal for equal values: `1` and `1.0`, objects in any order.
    static String key(JsonNode value, Effort effort) {
        StringBuilder out = new StringBuilder();
        key(value, out, effort);
        effort.spend(out.length() / 16);
        return out.toString();
    }

    private static void key(JsonNode value, StringBuilder out, Effort effort) {
        effort.spend(5);
        switch (value.getNodeType()) {
            case OBJECT -> {
                out.append('{');
                Map<String, JsonNode> sorted = new TreeMap<>();
                value.properties().forEach(property -> sorted.put(property.getKey(), property.getValue()));
                sorted.forEach((name, child) -> {
                    text(name, out);
                    key(child, out, effort);
                });
                out.append('}');
            }
            case ARRAY -> {
                out.append('[');
                for (JsonNode child : value) {
                    key(child, out, effort);
                    out.append(',');
                }
                out.append(']');
            }
            case STRING -> text(value.stringValue(), out);
            case NUMBER -> out.append(number(value));
            default -> out.append(value);
        }
    }

    /// With its length, so that no text can look like the next value.
    private static void text(String text, StringBuilder out) {
        out.append(text.length()).append(':').append(text);
    }

    /// The number as a double, endless when it is too large for one.
    static double near(JsonNode number) {
        return number.isBigInteger() ? number.decimalValue().doubleValue() : number.doubleValue();
    }

    /// Whether it is written with so many digits before the point that only its size is known: `1e400`.
    static boolean isEndless(JsonNode number) {
        return !number.isIntegralNumber() && !Double.isFinite(number.doubleValue());
    }

    private static String number(JsonNode value) {
        if (isEndless(value)) {
            return value.toString();
        }
        boolean isSmall = Math.abs(near(value)) < Long.MAX_VALUE && type(value) == Shape.WHOLE;
        return isSmall
                ? Long.toString(value.isIntegralNumber() ? value.longValue() : (long) value.doubleValue())
                : value.decimalValue().stripTrailingZeros().toString();
    }

    /// The value as people know it: short ones as they are, others by their kind.
    static String shown(JsonNode value) {
        return switch (type(value)) {
            case Shape.OBJECT -> "an object";
            case Shape.LIST -> "an array";
            case Shape.TEXT -> "a string";
            default -> cut(value.toString());
        };
    }

    static String cut(String text) {
        return text.length() <= SHOWN_MAX ? text : text.substring(0, SHOWN_MAX) + "…";
    }

    /// "a number", "a string or null".
    static String types(int types) {
        StringBuilder out = new StringBuilder();
        if ((types & Shape.NUMBER) == Shape.NUMBER) {
            or(out, "a number");
        } else if ((types & Shape.WHOLE) != 0) {
            or(out, "an integer");
        }
        if ((types & Shape.TEXT) != 0) {
            or(out, "a string");
        }
        if ((types & Shape.BOOLEAN) != 0) {
            or(out, "a boolean");
        }
        if ((types & Shape.OBJECT) != 0) {
            or(out, "an object");
        }
        if ((types & Shape.LIST) != 0) {
            or(out, "an array");
        }
        if ((types & Shape.NULL) != 0) {
            or(out, "null");
        }
        return out.toString();
    }

    private static void or(StringBuilder out, String word) {
        out.append(out.isEmpty() ? "" : " or ").append(word);
    }
}
