package dev.stationmaster.gateway.export;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

/// The metrics of the Memphis.dev exporter in the Prometheus text format 0.0.4. Confined to one scrape.
///
/// They are written by hand because existing dashboards dictate their names, which Micrometer would change: it removes
/// `_total` from a gauge and appends it to a counter.
final class Exposition {
    /// The labels of a sample, encoded once for all samples that share them.
    static final class Labels {
        private final String pairs;
        private final byte[] encoded;

        private Labels(String pairs) {
            this.pairs = pairs;
            this.encoded = bytes("{" + pairs + "} ");
        }

        /// @param labels names and values in turn
        static Labels of(String... labels) {
            return new Labels(join(labels));
        }

        Labels and(String... labels) {
            return new Labels(pairs + "," + join(labels));
        }

        private static String join(String... labels) {
            StringJoiner pairs = new StringJoiner(",");
            for (int i = 0; i < labels.length; i += 2) {
                String value = labels[i + 1]
                        .replace("\\", "\\\\")
                        .replace("\"", "\\\"")
                        .replace("\n", "\\n");
                pairs.add(labels[i] + "=\"" + value + "\"");
            }
            return pairs.toString();
        }
    }

    private record Line(Labels labels, double value) {}

    private record Family(String type, String help, List<Line> lines) {}

    private final Map<String, Family> families = new LinkedHashMap<>();
    private final int seriesMax;
    private int series;
    private int dropped;

    Exposition(int seriesMax) {
        this.seriesMax = seriesMax;
    }

    /// @param name without the prefix
    void gauge(String name, String help, Labels labels, Number value) {
        add("gauge", name, help, labels, value);
    }

    /// @param name without the prefix
    void counter(String name, String help, Labels labels, Number value) {
        add("counter", name, help, labels, value);
    }

    private void add(String type, String name, String help, Labels labels, Number value) {
        if (series >= seriesMax) {
            dropped++;
            return;
        }
        series++;
        families.computeIfAbsent(name, _ -> new Family(type, help, new ArrayList<>()))
                .lines()
                .add(new Line(labels, value.doubleValue()));
    }

    /// The number of series beyond the limit.
    int dropped() {
        return dropped;
    }

    void writeTo(OutputStream out, String prefix) throws IOException {
        for (Map.Entry<String, Family> entry : families.entrySet()) {
            String name = prefix + "_" + entry.getKey();
            Family family = entry.getValue();
            out.write(bytes("# HELP " + name + " " + family.help() + "\n# TYPE " + name + " " + family.type() + "\n"));
            byte[] encodedName = bytes(name);
            for (Line line : family.lines()) {
                out.write(encodedName);
                out.write(line.labels().encoded);
                out.write(bytes(format(line.value())));
                out.write('\n');
            }
        }
    }

    private static String format(double value) {
        return value == Math.rint(value) && Math.abs(value) < 1e15
                ? Long.toString((long) value)
                : Double.toString(value);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
