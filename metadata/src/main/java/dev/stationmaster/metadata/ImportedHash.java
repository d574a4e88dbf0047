package dev.stationmaster.metadata;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;

/// A password that is known only as RabbitMQ's salted digest. That digest is fast to guess, so only its bcrypt hash is
/// stored: `$2r$ALGORITHM$SALT$BCRYPT`.
///
/// The prefix begins with `$2` because [PasswordCheck] takes anything else for a plain password. A release that does
/// not know this form therefore refuses the login.
public final class ImportedHash {
    static final String PREFIX = "$2r$";

    private static final int SALT_BYTES = 4;

    private final String algorithm;
    private final byte[] saltAndDigest;

    /// @param algorithm as [MessageDigest] names it
    /// @param base64 of four bytes of salt, followed by the digest of the salt and the password
    /// @throws IllegalArgumentException if it is not that
    public ImportedHash(String algorithm, String base64) {
        this.algorithm = algorithm;
        this.saltAndDigest = Base64.getDecoder().decode(base64);
        int expected = SALT_BYTES + newDigest(algorithm).getDigestLength();
        if (saltAndDigest.length != expected) {
            throw new IllegalArgumentException(
                    "a salted " + algorithm + " hash has " + expected + " bytes, not " + saltAndDigest.length);
        }
    }

    /// As slow as [PasswordHash#of].
    public String toStored() {
        byte[] digest = Arrays.copyOfRange(saltAndDigest, SALT_BYTES, saltAndDigest.length);
        return PREFIX + algorithm + "$" + HexFormat.of().formatHex(saltAndDigest, 0, SALT_BYTES) + "$"
                + PasswordHash.of(Base64.getEncoder().encodeToString(digest));
    }

    /// @throws IllegalArgumentException if `stored` is damaged
    static boolean matches(String password, String stored) {
        String[] parts = stored.substring(PREFIX.length()).split("\\$", 3);
        if (parts.length < 3) {
            throw new IllegalArgumentException("The imported password hash is incomplete");
        }
        MessageDigest digest = newDigest(parts[0]);
        digest.update(HexFormat.of().parseHex(parts[1]));
        byte[] salted = digest.digest(password.getBytes(StandardCharsets.UTF_8));
        return PasswordHash.matches(Base64.getEncoder().encodeToString(salted), parts[2]) && !password.isEmpty();
    }

    private static MessageDigest newDigest(String algorithm) {
        try {
            return MessageDigest.getInstance(algorithm);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalArgumentException("unknown hash algorithm " + algorithm, e);
        }
    }
}
