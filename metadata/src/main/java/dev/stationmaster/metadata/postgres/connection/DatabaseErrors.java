package dev.stationmaster.metadata.postgres.connection;

import java.sql.SQLException;

/// Extracts the reason from the exceptions that the pool, Jdbi and Flyway wrap around the driver's.
public final class DatabaseErrors {
    private DatabaseErrors() {}

    /// One line: the message of the server or driver, followed by the network error behind it, if any.
    public static String reason(Throwable failure) {
        Throwable driver = failure;
        Throwable root = failure;
        for (Throwable current = failure; current != null; current = current.getCause()) {
            root = current;
            if (current instanceof SQLException) {
                driver = current;
            }
        }
        if (!(driver instanceof SQLException)) {
            return String.valueOf(root.getMessage()).strip().replaceAll("\\s*\\R\\s*", " ");
        }
        // Further lines of a server error can quote the contents of rows.
        String reason = String.valueOf(driver.getMessage()).lines().findFirst().orElse("");
        return root instanceof SQLException ? reason : reason + " (" + root + ")";
    }
}
