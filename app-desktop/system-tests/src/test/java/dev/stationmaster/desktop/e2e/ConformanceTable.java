package dev.stationmaster.desktop.e2e;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestWatcher;

/// Prints one line for each numbered requirement when its class has run: number, passed or failed, what it
/// is.
final class ConformanceTable implements TestWatcher, AfterAllCallback {
    private static final Map<Integer, String> LINES = new TreeMap<>();

    private static void add(ExtensionContext test, String result) {
        String[] words = test.getDisplayName().split(" ", 2);
        LINES.put(Integer.valueOf(words[0]), "%2s  %-7s %s".formatted(words[0], result, words[1]));
    }

    @Override
    public void testSuccessful(ExtensionContext test) {
        add(test, "passed");
    }

    @Override
    public void testFailed(ExtensionContext test, Throwable cause) {
        add(test, "FAILED");
    }

    @Override
    public void testAborted(ExtensionContext test, Throwable cause) {
        add(test, "aborted");
    }

    @Override
    public void testDisabled(ExtensionContext test, Optional<String> reason) {
        add(test, "skipped");
    }

    @Override
    public void afterAll(ExtensionContext type) {
        LINES.values().forEach(System.out::println);
    }
}
