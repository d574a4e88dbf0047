package dev.stationmaster.metadata;

/// Why a database that responds refuses statements, or is not fit for its purpose.
///
/// @param text one or more sentences that name the cause
/// @param remedy what its operator can do; `""` for [Cause#REQUEST]
public record DatabaseFault(Cause cause, String text, String remedy) {
    /// Later releases may add causes.
    public enum Cause {
        READ_ONLY,
        STANDBY,
        MISSING_RIGHT,
        MISSING_TABLE,
        DISK_FULL,
        /// Something else on the server refuses a statement, such as an added trigger or constraint, or a damaged file.
        REJECTED,
        /// Only this request failed, as with a value that cannot be stored. The database is in order.
        REQUEST,
        /// The encoding is not UTF-8.
        ENCODING,
        /// Other roles can read the tables.
        EXPOSED
    }

    /// Whether it refuses every row alike until its operator acts, so that work should wait as in an outage.
    public boolean isTemporary() {
        return switch (cause) {
            case READ_ONLY, STANDBY, MISSING_RIGHT, MISSING_TABLE, DISK_FULL -> true;
            case REJECTED, REQUEST, ENCODING, EXPOSED -> false;
        };
    }

    /// The text, followed by the remedy.
    public String describe() {
        return (text + " " + remedy).strip();
    }
}
