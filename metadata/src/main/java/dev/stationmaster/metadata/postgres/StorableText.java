package dev.stationmaster.metadata.postgres;

import dev.stationmaster.metadata.postgres.connection.DatabaseEncoding;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.Collection;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntPredicate;
import org.jdbi.v3.core.argument.Argument;
import org.jdbi.v3.core.statement.UnableToCreateStatementException;

/// Clients' text in a form that the database accepts. NUL becomes U+FFFD, and a character that the database's encoding
/// lacks becomes a Unicode escape as in Java. The form of a text never changes, so it also serves to find rows.
final class StorableText {
    private static final String UNTRANSLATABLE = "22P05";

    /// The length of the column `cause`.
    private static final int CAUSE_LENGTH = 200;

    /// Bounds the memory of [#KNOWN].
    private static final int KNOWN_MAX = 100_000;

    private record Candidate(DatabaseEncoding encoding, int codePoint) {}

    /// Whether an encoding has a character. The server is asked, because Java's charsets differ from its own.
    private static final Map<Candidate, Boolean> KNOWN = new ConcurrentHashMap<>();

    private StorableText() {}

    static Argument argument(String text) {
        return (position, statement, context) -> statement.setString(position, of(context.getConnection(), text));
    }

    static Argument array(Collection<String> texts) {
        return (position, statement, context) -> statement.setObject(
                position,
                texts.stream().map(text -> of(context.getConnection(), text)).toArray(String[]::new));
    }

    static String of(Connection connection, String text) {
        String withoutNul = text.replace('\0', '\ufffd');
        DatabaseEncoding encoding = encoding(connection);
        return encoding.isUtf8()
                ? withoutNul
                : escape(withoutNul, codePoint -> has(connection, new Candidate(encoding, codePoint)));
    }

    /// For a dead letter's reason, which the server shortens to its cause. In `SQL_ASCII` it cuts between bytes, and
    /// half a character would fail every query that returns it.
    static String ofReason(Connection connection, String reason) {
        String text = of(connection, reason);
        boolean mayBeSplit = encoding(connection).name().equals("SQL_ASCII")
                && text.getBytes(StandardCharsets.UTF_8).length > CAUSE_LENGTH;
        return mayBeSplit ? escape(text, _ -> false) : text;
    }

    private static String escape(String text, IntPredicate isStorable) {
        StringBuilder stored = new StringBuilder();
        text.codePoints().forEach(codePoint -> {
            if (codePoint < 0x80 || isStorable.test(codePoint)) {
                stored.appendCodePoint(codePoint);
                return;
            }
            for (char unit : Character.toChars(codePoint)) {
                stored.append("\\u").append(HexFormat.of().toHexDigits(unit));
            }
        });
        return stored.toString();
    }

    private static DatabaseEncoding encoding(Connection connection) {
        try {
            return DatabaseEncoding.of(connection);
        } catch (SQLException cause) {
            throw new UnableToCreateStatementException(cause);
        }
    }

    private static boolean has(Connection connection, Candidate candidate) {
        Boolean known = KNOWN.get(candidate);
        if (known != null) {
            return known;
        }
        try {
            boolean isAccepted = accepts(connection, Character.toString(candidate.codePoint()));
            if (KNOWN.size() < KNOWN_MAX) {
                KNOWN.put(candidate, isAccepted);
            }
            return isAccepted;
        } catch (SQLException cause) {
            throw new UnableToCreateStatementException(cause);
        }
    }

    private static boolean accepts(Connection connection, String character) throws SQLException {
        Savepoint before = connection.getAutoCommit() ? null : connection.setSavepoint();
        boolean isAccepted = true;
        try (PreparedStatement query = connection.prepareStatement("select ?")) {
            query.setString(1, character);
            query.execute();
        } catch (SQLException refusal) {
            if (!UNTRANSLATABLE.equals(refusal.getSQLState())) {
                throw refusal;
            }
            isAccepted = false;
        }
        if (before != null) {
            connection.rollback(before);
            connection.releaseSavepoint(before);
        }
        return isAccepted;
    }
}
