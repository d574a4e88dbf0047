package dev.stationmaster.desktop.shell;

import dev.stationmaster.metadata.Release;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
/// The text of a bug report. Exception messages are left out, because they may quote passwords or payloads.

public final class ErrorReport {
    private static final int CAUSES_MAX = 5;
    private static final int FRAMES_MAX = 30;

    private ErrorReport() {}

    public static String of(Throwable error) {
        String causes = Stream.iterate(error, Objects::nonNull, Throwable::getCause)
                .limit(CAUSES_MAX)
                .map(ErrorReport::trace)
                .collect(Collectors.joining("\nCaused by: "));
        return "Stationmaster " + Release.current() + "\nJava " + Runtime.version() + ", "
                + System.getProperty("os.name") + " " + System.getProperty("os.arch") + "\n\n" + causes;
    }

    private static String trace(Throwable error) {
        return error.getClass().getName()
                + Stream.of(error.getStackTrace())
                        .limit(FRAMES_MAX)
                        .map(frame -> "\n    at " + frame)
                        .collect(Collectors.joining());
    }
}
