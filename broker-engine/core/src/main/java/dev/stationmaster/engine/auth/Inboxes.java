package dev.stationmaster.engine.auth;

import dev.stationmaster.engine.router.Router;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/// Whose an inbox is. `_INBOX.<id>` and all below it belong to the user who listens there first, for as long as he
/// does: names of inboxes are no secret, everybody who is asked something sees one.
///
/// A user with a role marks his inboxes by interest in a subject of the broker's own, which all nodes learn of as of
/// any other. So a client that reconnects to another node keeps its inbox while its old connection lingers. Inboxes
/// without his mark are somebody else's, and users without a role pay nothing. Thread-safe.
public final class Inboxes {
    static final String PREFIX = "_INBOX.";

    private final Router router;
    private final String marks;

    public Inboxes(Router router, String user) {
        this.router = router;
        this.marks = "_SM.OWNER." + HexFormat.of().formatHex(user.getBytes(StandardCharsets.UTF_8)) + ".";
    }

    /// With a `$` it could be taken for a partition of a station.
    public static boolean isInbox(String subject) {
        return subject.startsWith(PREFIX) && subject.indexOf('$') < 0;
    }

    /// Whether the subject or pattern is within one inbox, and that is this user's or nobody's.
    public boolean isOpen(String pattern) {
        String id = isInbox(pattern) ? RoleNames.token(pattern, 1) : "";
        return !id.isEmpty()
                && !id.equals("*")
                && !id.equals(">")
                && (router.hasPatternUnder(marks + id) || !router.hasPatternUnder(PREFIX + id));
    }

    /// The subject to listen to from before the user listens to an open pattern, until after.
    public String mark(String pattern) {
        return marks + RoleNames.token(pattern, 1);
    }
}
