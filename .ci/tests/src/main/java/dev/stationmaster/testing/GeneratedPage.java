package dev.stationmaster.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// A page of the manual that a test generates.
public final class GeneratedPage {
    private static final String RECORD_VARIABLE = "STATIONMASTER_RECORD_API";

    private GeneratedPage() {}

    /// Fails unless `docs/NAME` has this text. When recording, writes the page instead.
    public static void assertCurrent(String name, String text) throws IOException {
        Path page = Checkout.path("docs").resolve(name);
        if ("true".equals(System.getenv(RECORD_VARIABLE))) {
            Files.writeString(page, text);
        }
        List<String> actual = Files.readAllLines(page);
        List<String> expected = text.lines().toList();
        if (!actual.equals(expected)) {
            throw new AssertionError("docs/" + name + " is out of date; rerun this test with " + RECORD_VARIABLE
                    + "=true.\nMissing: "
                    + expected.stream().filter(line -> !actual.contains(line)).toList()
                    + "\nObsolete: "
                    + actual.stream().filter(line -> !expected.contains(line)).toList());
        }
    }
}
