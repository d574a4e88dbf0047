package dev.stationmaster.engine.config;

import java.util.List;

/// The syntax tree of a configuration file, with variables and includes resolved.
sealed interface ConfigValue {
    /// The number of values in this tree, including itself.
    int count();

    /// @param quoted whether the text is always a string; otherwise it may be a number or a boolean
    record Scalar(String text, boolean quoted) implements ConfigValue {
        @Override
        public int count() {
            return 1;
        }
    }

    /// A list. The keys of its entries are empty.
    record Items(List<Entry> entries) implements ConfigValue {
        @Override
        public int count() {
            return countOf(entries);
        }
    }

    /// A map, in the order of the file and with repeated keys.
    record Block(List<Entry> entries) implements ConfigValue {
        @Override
        public int count() {
            return countOf(entries);
        }
    }

    private static int countOf(List<Entry> entries) {
        int count = 1;
        for (Entry entry : entries) {
            count += entry.value().count();
        }
        return count;
    }

    /// A value with its key and position.
    final class Entry {
        private final String key;
        private final ConfigValue value;
        private final Location location;
        private boolean variable;

        Entry(String key, ConfigValue value, Location location) {
            this.key = key;
            this.value = value;
            this.location = location;
        }

        String key() {
            return key;
        }

        ConfigValue value() {
            return value;
        }

        Location location() {
            return location;
        }

        /// Whether another value refers to this one as `$key`.
        boolean isVariable() {
            return variable;
        }

        void markAsVariable() {
            variable = true;
        }
    }
}
