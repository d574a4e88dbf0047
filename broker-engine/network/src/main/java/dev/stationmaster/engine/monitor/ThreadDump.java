package dev.stationmaster.engine.monitor;

import java.util.Comparator;

/// The text of `/stacksz`.
final class ThreadDump {
    private ThreadDump() {}

    /// The stacks of all platform threads, by name.
    static String take() {
        StringBuilder text = new StringBuilder();
        Thread.getAllStackTraces().entrySet().stream()
                .sorted(Comparator.comparing(entry -> entry.getKey().getName()))
                .forEach(entry -> {
                    text.append('"')
                            .append(entry.getKey().getName())
                            .append("\" ")
                            .append(entry.getKey().getState())
                            .append('\n');
                    for (StackTraceElement frame : entry.getValue()) {
                        text.append("\tat ").append(frame).append('\n');
                    }
                    text.append('\n');
                });
        return text.toString();
    }
}
