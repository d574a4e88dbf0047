package dev.stationmaster.metadata;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The metadata could not be read or written. Callers answer a clear error or retry later; nothing is half done.
public final class MetadataException extends RuntimeException {
    private final Kind kind;
    private final transient @Nullable DatabaseFault fault;

    public enum Kind {
        /// No connection to the database: away, starting, or all connections in use. Trying again later is right.
        UNAVAILABLE,
        /// The database refused the statement; see [MetadataException#isTemporary] for whether trying again can help.
        FAILED
    }

    public MetadataException(Kind kind, String message, Throwable cause) {
        super(message, cause);
        this.kind = kind;
        this.fault = null;
    }

    /// Of kind [Kind#FAILED].
    public MetadataException(DatabaseFault fault) {
        super(fault.describe());
        this.kind = Kind.FAILED;
        this.fault = fault;
    }

    /// Why the server refused. Its text is fit for users.
    public Optional<DatabaseFault> fault() {
        return Optional.ofNullable(fault);
    }

    /// Whether the same call can succeed later, once the database is available or repaired.
    public boolean isTemporary() {
        return kind == Kind.UNAVAILABLE || (fault != null && fault.isTemporary());
    }

    public Kind kind() {
        return kind;
    }

    /// Stable code for users.
    public String code() {
        return kind == Kind.UNAVAILABLE ? "SM-METADATA-UNAVAILABLE" : "SM-METADATA-FAILED";
    }
}
