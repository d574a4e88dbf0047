package dev.stationmaster.metadata;

import at.favre.lib.crypto.bcrypt.BCrypt;
import java.nio.charset.StandardCharsets;

/// Slow, salted password hashes (bcrypt). One takes about a tenth of a second of processor time, on purpose.
public final class PasswordHash {
    private static final int COST = 10;

    /// Matches no known password, but takes as long to check as a real hash.
    public static final String DUMMY = "$2a$" + COST + "$" + ".".repeat(53);

    private PasswordHash() {}

    /// Longer passwords than 72 bytes are hashed to that length first, so that their tails count.
    public static String of(String password) {
        return new String(hasher().hash(COST, bytes(password)), StandardCharsets.US_ASCII);
    }

    /// False also where `hash` is empty, or neither a bcrypt hash nor an [ImportedHash].
    public static boolean matches(String password, String hash) {
        if (hash.startsWith(ImportedHash.PREFIX)) {
            return ImportedHash.matches(password, hash);
        }
        return !hash.isEmpty() && verifier().verify(bytes(password), hash.getBytes(StandardCharsets.US_ASCII)).verified;
    }

    /// Loads and compiles the algorithm with the cheapest possible hash, so that the first login does not wait for
    /// that.
    public static void warmUp() {
        var _ = matches("-", "$2a$04$" + ".".repeat(53));
    }

    private static BCrypt.Hasher hasher() {
        return BCrypt.with(BCrypt.Version.VERSION_2A, longPasswords());
    }

    private static BCrypt.Verifyer verifier() {
        return BCrypt.verifyer(BCrypt.Version.VERSION_2A, longPasswords());
    }

    private static at.favre.lib.crypto.bcrypt.LongPasswordStrategy longPasswords() {
        return at.favre.lib.crypto.bcrypt.LongPasswordStrategies.hashSha512(BCrypt.Version.VERSION_2A);
    }

    private static byte[] bytes(String password) {
        return password.getBytes(StandardCharsets.UTF_8);
    }
}
