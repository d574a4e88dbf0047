package dev.stationmaster.engine.session;

import dev.stationmaster.engine.auth.Inboxes;
import dev.stationmaster.engine.auth.Permissions;
import dev.stationmaster.engine.auth.Permissions.Responses;
import dev.stationmaster.engine.auth.SubjectSpace;
import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.time.Ticker;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// The subjects that one client may use: its permissions, its account, its inboxes and the replies that it owes.
///
/// Confined to the connection's event loop, except [#onDelivery], [#permissions] and [#space], which are thread-safe.
final class SessionAccess {
    private final Ticker ticker;
    /// Reply subjects of requests from other accounts.
    private final ReplyPermits foreignReplies;

    /// Null if the user has no private inboxes.
    private @Nullable Inboxes inboxes;

    private volatile Permissions permissions = Permissions.ALL;
    private volatile @Nullable ReplyPermits replyPermits;
    private volatile SubjectSpace space = SubjectSpace.ALONE;

    SessionAccess(Ticker ticker) {
        this.ticker = ticker;
        this.foreignReplies = new ReplyPermits(Responses.of(-1, Duration.ZERO), ticker);
    }

    void restrict(Permissions granted, SubjectSpace subjects) {
        permissions = granted;
        space = subjects;
        replyPermits = granted.responses()
                .map(allowed -> new ReplyPermits(allowed, ticker))
                .orElse(null);
    }

    void setInboxes(@Nullable Inboxes inboxes) {
        this.inboxes = inboxes;
    }

    Permissions permissions() {
        return permissions;
    }

    SubjectSpace space() {
        return space;
    }

    /// Permits a reply to a request that the client receives.
    void onDelivery(Message message) {
        ReplyPermits permits = replyPermits;
        if (permits != null
                && message.hasReply()
                && !permissions.mayPublish(message.reply())
                && permissions.mayAnswer(message.subject())) {
            permits.grant(message.reply());
        }
        if (SubjectSpace.isApart(message.reply())) {
            foreignReplies.grant(message.reply());
        }
    }

    /// Uses up a reply permit if the subject needs one.
    boolean mayPublish(String subject, boolean isInternal) {
        if (SubjectSpace.isApart(subject)) {
            return isInternal || foreignReplies.use(subject);
        }
        if (permissions.mayPublish(subject) || isOwnInbox(subject)) {
            return true;
        }
        ReplyPermits permits = replyPermits;
        return permits != null && permits.use(subject);
    }

    boolean mayRequestReplyOn(String reply) {
        // A subscriber may publish to the reply subject, so one in another account can only be passed on, not made up.
        if (SubjectSpace.isApart(reply)) {
            return foreignReplies.use(reply);
        }
        return !isReserved(reply) && (isOwnInbox(reply) || permissions.mayAskAnswerOn(reply));
    }

    /// Returns null unless the pattern is one of the user's private inboxes.
    @Nullable
    String inboxMark(String pattern) {
        return inboxes != null && inboxes.isOpen(pattern) ? inboxes.mark(pattern) : null;
    }

    /// The message as the router sees it, where accounts have subjects of their own.
    Message routed(Message message) {
        return space.isAlone()
                ? message
                : new Message(
                        space.outgoing(message.subject()),
                        space.replyTo(message.reply()),
                        message.headers(),
                        message.payload());
    }

    private boolean isOwnInbox(String pattern) {
        return inboxes != null && inboxes.isOpen(pattern);
    }

    private static boolean isReserved(String reply) {
        char first = reply.charAt(0);
        return (first == '$' && (reply.startsWith("$JS.ACK.") || reply.startsWith("$GNR.")))
                || (first == '_' && reply.startsWith("_R_."));
    }
}
