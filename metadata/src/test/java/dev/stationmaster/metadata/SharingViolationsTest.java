package dev.stationmaster.metadata;

import static dev.stationmaster.metadata.OperatingSystem.LINUX;
import static dev.stationmaster.metadata.OperatingSystem.WINDOWS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class SharingViolationsTest {
    private static final Duration TIMEOUT = Duration.ofMillis(20);

    private int attempts;

    @Test
    void onWindowsTheOtherProgramIsWaitedFor() throws IOException {
        assertThat(SharingViolations.retry(WINDOWS, TIMEOUT, () -> fail(3, new FileSystemException("file"))))
                .isEqualTo(4);
    }

    @Test
    void theWaitEndsAtTheTimeout() {
        IOException denied = new AccessDeniedException("file");
        assertThatThrownBy(() -> SharingViolations.retry(WINDOWS, TIMEOUT, () -> fail(100, denied)))
                .isSameAs(denied);
        assertThat(attempts).isBetween(2, 10);
    }

    @Test
    void otherFailuresAreFinal() {
        for (IOException failure :
                List.of(new NoSuchFileException("file"), new FileAlreadyExistsException("file"), new IOException())) {
            attempts = 0;
            assertThatThrownBy(() -> SharingViolations.retry(WINDOWS, TIMEOUT, () -> fail(1, failure)))
                    .isSameAs(failure);
        }
    }

    @Test
    void otherSystemsDoNotRetry() {
        IOException denied = new AccessDeniedException("file");
        assertThatThrownBy(() -> SharingViolations.retry(LINUX, TIMEOUT, () -> fail(1, denied)))
                .isSameAs(denied);
    }

    private int fail(int times, IOException failure) throws IOException {
        if (++attempts <= times) {
            throw failure;
        }
        return attempts;
    }
}
