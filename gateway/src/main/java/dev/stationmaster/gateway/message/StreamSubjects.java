package dev.stationmaster.gateway.message;

import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.contract.Rights;
import java.util.List;
import java.util.stream.Stream;

/// The subjects on which a user may publish to a NATS stream. The gateway publishes as root, so the brokers' own
/// permission checks do not apply and are repeated here.
///
/// @param patterns the subjects of the stream's configuration, which may contain wildcards
public record StreamSubjects(String stream, List<String> patterns) {
    private static final String BUCKET_PREFIX = "KV_";

    /// @param requested `""` for the stream's only subject
    /// @throws Refusal if the stream does not store the subject, or the user may not publish on it
    public String resolve(String requested, Rights rights) {
        if (patterns.isEmpty()) {
            throw Refusal.invalid("Stream " + stream + " has no subjects; send the message to its source instead");
        }
        String expected = "stream " + stream + " stores " + String.join(", ", patterns);
        String subject = requested.isEmpty() && patterns.size() == 1 ? patterns.getFirst() : requested;
        if (!isLiteral(subject)) {
            throw Refusal.invalid(
                    requested.isEmpty()
                            ? "A subject is required; " + expected
                            : "Invalid subject '" + requested
                                    + "': it must not contain wildcards, spaces or empty tokens");
        }
        if (patterns.stream().noneMatch(pattern -> matches(pattern, subject))) {
            throw Refusal.invalid("Subject '" + subject + "' does not match; " + expected);
        }
        if (isKeyOfBucket(subject)) {
            return subject;
        }
        if (Stream.of("$", "_SM.", "_INBOX.").anyMatch(subject::startsWith)) {
            throw Refusal.invalid("Subject '" + subject + "' is reserved; publish it with a NATS client");
        }
        if (!rights.mayWrite(subject)) {
            throw Refusal.forbidden("User " + rights.user() + " has no write permission for subject " + subject);
        }
        return subject;
    }

    public boolean captures(String subject) {
        return !subject.isEmpty() && patterns.stream().anyMatch(pattern -> matches(pattern, subject));
    }

    private boolean isKeyOfBucket(String subject) {
        return stream.startsWith(BUCKET_PREFIX)
                && subject.startsWith("$KV." + stream.substring(BUCKET_PREFIX.length()) + ".");
    }

    private static boolean isLiteral(String subject) {
        return subject.chars().noneMatch(c -> c == ' ' || Character.isISOControl(c))
                && tokens(subject).stream()
                        .noneMatch(token -> token.isEmpty() || token.equals("*") || token.equals(">"));
    }

    static boolean matches(String pattern, String subject) {
        List<String> expected = tokens(pattern);
        List<String> actual = tokens(subject);
        for (int i = 0; i < Math.min(expected.size(), actual.size()); i++) {
            if (expected.get(i).equals(">")) {
                return true;
            }
            if (!expected.get(i).equals("*") && !expected.get(i).equals(actual.get(i))) {
                return false;
            }
        }
        return expected.size() == actual.size();
    }

    private static List<String> tokens(String subject) {
        return List.of(subject.split("\\.", -1));
    }
}
