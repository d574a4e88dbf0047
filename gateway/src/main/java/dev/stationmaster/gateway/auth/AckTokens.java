package dev.stationmaster.gateway.auth;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/// What a caller brings back to settle a message: where to settle it, signed for him and the station. Every
/// gateway with the same secret takes it. Thread-safe.
public final class AckTokens {
    private static final String HMAC = "HmacSHA256";
    private static final int SIGNATURE_BYTES = 16;

    private final SecretKeySpec key;

    public AckTokens(String secret) {
        this.key = new SecretKeySpec(sign(key(secret.getBytes(StandardCharsets.UTF_8)), "ack tokens"), HMAC);
    }

    private static SecretKeySpec key(byte[] secret) {
        return new SecretKeySpec(secret, HMAC);
    }

    /// @param station internal name
    public String issue(String username, String station, String ackSubject) {
        byte[] subject = ackSubject.getBytes(StandardCharsets.UTF_8);
        byte[] both = Arrays.copyOf(signature(username, station, ackSubject), SIGNATURE_BYTES + subject.length);
        System.arraycopy(subject, 0, both, SIGNATURE_BYTES, subject.length);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(both);
    }

    /// The ack subject in a token that was issued to this user for this station; empty for any other text.
    public Optional<String> open(String username, String station, String token) {
        byte[] both;
        try {
            both = Base64.getUrlDecoder().decode(token);
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
        if (both.length <= SIGNATURE_BYTES) {
            return Optional.empty();
        }
        String subject = new String(both, SIGNATURE_BYTES, both.length - SIGNATURE_BYTES, StandardCharsets.UTF_8);
        byte[] signature = Arrays.copyOf(both, SIGNATURE_BYTES);
        return MessageDigest.isEqual(signature, signature(username, station, subject))
                ? Optional.of(subject)
                : Optional.empty();
    }

    private byte[] signature(String username, String station, String ackSubject) {
        return Arrays.copyOf(sign(key, username + "\n" + station + "\n" + ackSubject), SIGNATURE_BYTES);
    }

    private static byte[] sign(SecretKeySpec key, String text) {
        try {
            Mac mac = Mac.getInstance(HMAC);
            mac.init(key);
            return mac.doFinal(text.getBytes(StandardCharsets.UTF_8));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("HMAC-SHA-256 is not available in this Java runtime", e);
        }
    }
}
