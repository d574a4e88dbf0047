package dev.stationmaster.gateway.bucket;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;

/// The SHA-256 digest of an object, as NATS clients write it. Not thread-safe.
public final class ObjectDigest {
    private static final String PREFIX = "SHA-256=";

    private final MessageDigest hash;

    public ObjectDigest() {
        try {
            hash = MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    public void update(byte[] bytes, int offset, int length) {
        hash.update(bytes, offset, length);
    }

    /// Returns the digest of all bytes so far, and starts again.
    public String finish() {
        return PREFIX + Base64.getUrlEncoder().encodeToString(hash.digest());
    }

    /// Clients differ in the case of the prefix, the Base64 alphabet and padding.
    ///
    /// @param computed a result of [#finish]
    public static boolean matches(String computed, String declared) {
        return declared.regionMatches(true, 0, PREFIX, 0, PREFIX.length())
                && hashOf(computed).equals(hashOf(declared));
    }

    private static String hashOf(String digest) {
        return digest.substring(PREFIX.length())
                .replace('+', '-')
                .replace('/', '_')
                .replace("=", "");
    }
}
