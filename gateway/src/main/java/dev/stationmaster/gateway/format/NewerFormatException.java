package dev.stationmaster.gateway.format;

import java.nio.file.Path;

/// A file was written by a newer release. The gateway does not start and leaves the file unchanged.
public final class NewerFormatException extends RuntimeException {
    private static final long serialVersionUID = 1;

    NewerFormatException(Path file, long found, int supported) {
        super(file + " has format version " + found + ", but this release supports up to version " + supported
                + "; run the newer release that wrote it, or move the file elsewhere to start without it");
    }
}
