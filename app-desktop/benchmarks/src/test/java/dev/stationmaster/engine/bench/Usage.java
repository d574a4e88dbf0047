package dev.stationmaster.engine.bench;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;

/// Parses the arguments of a benchmark, the first of which is the checkout. Wrong ones end the JVM with exit code 2.
final class Usage {
    private static final int WRONG_USAGE = 2;

    private Usage() {}

    static Options options(String[] args) {
        try {
            Options options = Options.parse(args);
            if (options.fsyncDelayMillis() > 0) {
                throw exit("--fsync-delay is an option of compare only");
            }
            return options;
        } catch (IllegalArgumentException e) {
            throw exit(String.valueOf(e.getMessage()));
        }
    }

    /// For a benchmark whose options are all whole numbers.
    static Map<String, Integer> numbers(String[] args, Map<String, Integer> defaults) {
        Map<String, Integer> values = new HashMap<>(defaults);
        for (int i = 1; i < args.length; i += 2) {
            if (!defaults.containsKey(args[i])) {
                throw exit("Unknown option %s. Expected one of: %s"
                        .formatted(args[i], String.join(", ", new TreeSet<>(defaults.keySet()))));
            }
            if (i + 1 == args.length || !args[i + 1].matches("\\d{1,9}")) {
                throw exit(args[i] + " needs a whole number");
            }
            values.put(args[i], Integer.valueOf(args[i + 1]));
        }
        return values;
    }

    private static AssertionError exit(String message) {
        System.err.println("bench broker: " + message);
        System.exit(WRONG_USAGE);
        return new AssertionError("unreachable");
    }
}
