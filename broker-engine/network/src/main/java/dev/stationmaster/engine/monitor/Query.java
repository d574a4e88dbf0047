package dev.stationmaster.engine.monitor;

import java.util.List;
import java.util.Map;

/// Parameters of one request. Unknown ones are ignored, bad ones refused by name.
record Query(Map<String, String> values) {
    static class BadParameter extends RuntimeException {
        private static final long serialVersionUID = 1L;

        BadParameter(String name, String value, String wanted) {
            super("error decoding parameter '" + name + "': '" + value + "' is not " + wanted);
        }
    }

    String text(String name) {
        return values.getOrDefault(name, "");
    }

    boolean flag(String name) {
        String value = text(name);
        return switch (value) {
            case "1", "t", "T", "TRUE", "true", "True" -> true;
            case "", "0", "f", "F", "FALSE", "false", "False" -> false;
            default -> throw new BadParameter(name, value, "a boolean");
        };
    }

    int number(String name, int otherwise) {
        String value = text(name);
        if (value.isEmpty()) {
            return otherwise;
        }
        try {
            return Integer.parseInt(value);
        } catch (NumberFormatException e) {
            throw new BadParameter(name, value, "an integer");
        }
    }

    /// A connection id; 0 when absent.
    long clientId(String name) {
        String value = text(name);
        if (!value.matches("\\d{0,18}")) {
            throw new BadParameter(name, value, "a connection id");
        }
        return value.isEmpty() ? 0 : Long.parseLong(value);
    }

    /// Whether `subs` asks for details, rather than being a boolean.
    boolean subscriptionDetails() {
        return text("subs").equals("detail");
    }

    /// Whether `subs` asks for a list of subjects.
    boolean subscriptionList() {
        return !subscriptionDetails() && flag("subs");
    }

    /// The part of a list that `offset` and `limit` select.
    <T> List<T> page(List<T> all) {
        return all.stream().skip(offset()).limit(limit()).toList();
    }

    /// `limit`: 1024 when absent or not above 0.
    int limit() {
        int limit = number("limit", 1024);
        return limit <= 0 ? 1024 : limit;
    }

    int offset() {
        return Math.max(0, number("offset", 0));
    }
}
