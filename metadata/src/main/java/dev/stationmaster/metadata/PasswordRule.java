package dev.stationmaster.metadata;

import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Optional;
import java.util.stream.Collectors;

/// Which passwords may be set.
public final class PasswordRule {
    /// Root's until somebody sets another. Everybody knows it, so it is allowed on the loopback alone.
    public static final String DEFAULT = "memphis";

    private static final int BYTES_MIN = 8;
    private static final int BYTES_MAX = 256;
    private static final int MADE_LENGTH = 24;
    private static final SecureRandom RANDOM = new SecureRandom();
    /// None that looks like another, and none that a shell or a URL minds.
    private static final String LETTERS = "abcdefghijkmnpqrstuvwxyzABCDEFGHJKLMNPQRSTUVWXYZ23456789";

    private PasswordRule() {}

    /// What is wrong with it, in a sentence that does not show it; empty for a good one.
    public static Optional<String> fault(String password) {
        return fault(password, false);
    }

    /// @param allowsShort whether an administrator has waived the minimum length; an empty password is never valid
    public static Optional<String> fault(String password, boolean allowsShort) {
        int bytes = password.getBytes(StandardCharsets.UTF_8).length;
        int bytesMin = allowsShort ? 1 : BYTES_MIN;
        return bytes >= bytesMin && bytes <= BYTES_MAX
                ? Optional.empty()
                : Optional.of("the password must be " + bytesMin + " to " + BYTES_MAX + " bytes long, but is " + bytes);
    }

    /// One that nobody can guess.
    public static String make() {
        return RANDOM.ints(MADE_LENGTH, 0, LETTERS.length())
                .mapToObj(at -> LETTERS.substring(at, at + 1))
                .collect(Collectors.joining());
    }
}
