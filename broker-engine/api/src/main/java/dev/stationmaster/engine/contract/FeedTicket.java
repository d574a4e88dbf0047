package dev.stationmaster.engine.contract;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/// The password with which a management user opens the feed on the WebSocket port. The gateway issues it at login and
/// the nodes verify it; both know the internal user's password, which is the key. A new user password invalidates it.
///
/// The text is `<hex of the user name>.<expiry in epoch seconds>.<hex of the HMAC>`.
public final class FeedTicket {
    /// The user name that goes with a ticket.
    public static final String LOGIN = "$memphis_user$1";

    private static final Pattern FORMAT = Pattern.compile("((?:[0-9a-f]{2}){1,512})\\.(\\d{1,12})\\.[0-9a-f]{64}");

    private FeedTicket() {}

    /// @param passwordHash the user's, as stored
    public static String issue(String key, String user, String passwordHash, Instant expiry) {
        String claims = HexFormat.of().formatHex(user.getBytes(UTF_8)) + "." + expiry.getEpochSecond();
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(("feed " + key).getBytes(UTF_8), "HmacSHA256"));
            return claims + "." + HexFormat.of().formatHex(mac.doFinal((claims + "." + passwordHash).getBytes(UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("HMAC-SHA-256 is not available in this Java runtime", e);
        }
    }

    /// Returns the user of a ticket that is authentic and has not expired.
    ///
    /// @param passwordHashes by user name; empty for an unknown user
    public static Optional<String> verify(
            String key, String ticket, Function<String, Optional<String>> passwordHashes, Instant now) {
        Matcher parts = FORMAT.matcher(ticket);
        if (!parts.matches()) {
            return Optional.empty();
        }
        String user = new String(HexFormat.of().parseHex(parts.group(1)), UTF_8);
        Instant expiry = Instant.ofEpochSecond(Long.parseLong(parts.group(2)));
        return passwordHashes
                .apply(user)
                .filter(hash ->
                        MessageDigest.isEqual(issue(key, user, hash, expiry).getBytes(UTF_8), ticket.getBytes(UTF_8)))
                .filter(_ -> now.isBefore(expiry))
                .map(_ -> user);
    }
}
