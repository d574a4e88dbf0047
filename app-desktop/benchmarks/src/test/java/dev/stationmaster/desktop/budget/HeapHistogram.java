package dev.stationmaster.desktop.budget;

import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.management.JMException;
import javax.management.ObjectName;

/// The bytes of this JVM's live objects by class name, as `jcmd GC.class_histogram` reports them.
record HeapHistogram(Map<String, Long> bytes) {
    private static final Pattern ROW = Pattern.compile("\\d+: +\\d+ +(\\d+) +(\\S+)");
    private static final long REPORTED_BYTES_MIN = 100_000;

    static HeapHistogram take() throws JMException {
        Object table = ManagementFactory.getPlatformMBeanServer()
                .invoke(
                        new ObjectName("com.sun.management:type=DiagnosticCommand"),
                        "gcClassHistogram",
                        new Object[] {new String[0]},
                        new String[] {String[].class.getName()});
        return new HeapHistogram(ROW.matcher(table.toString())
                .results()
                .collect(Collectors.toMap(row -> row.group(2), row -> Long.parseLong(row.group(1)), Long::sum)));
    }

    /// A line for each class that grew noticeably, the largest growth first.
    List<String> growthSince(HeapHistogram before) {
        return bytes.entrySet().stream()
                .map(now -> Map.entry(now.getKey(), now.getValue() - before.bytes.getOrDefault(now.getKey(), 0L)))
                .filter(growth -> growth.getValue() >= REPORTED_BYTES_MIN)
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .map(growth -> String.format(Locale.ROOT, "%+7.1f MB  %s", growth.getValue() / 1e6, growth.getKey()))
                .toList();
    }
}
