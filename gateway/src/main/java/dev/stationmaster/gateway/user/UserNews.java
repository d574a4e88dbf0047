package dev.stationmaster.gateway.user;

import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.auth.KnownUsers;
import dev.stationmaster.gateway.auth.Sessions;
import dev.stationmaster.gateway.broker.BrokerException;
import dev.stationmaster.gateway.broker.BrokerLink;
import dev.stationmaster.gateway.broker.NodeVersions;
import dev.stationmaster.metadata.MetadataException;
import java.time.Duration;

/// Sees to it that a stored change of a user counts everywhere. Thread-safe.
public final class UserNews {
    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final Duration ANSWER_TIME = Duration.ofSeconds(3);
    private static final Duration REST = Duration.ofMillis(40);

    private final KnownUsers known;
    private final Sessions sessions;
    private final BrokerLink link;

    public UserNews(KnownUsers known, Sessions sessions, BrokerLink link) {
        this.known = known;
        this.sessions = sessions;
        this.link = link;
    }

    /// Returns when this gateway and every node that answers know of it.
    ///
    /// @throws Refusal `TIMEOUT`
    void spread(String name) throws InterruptedException {
        long version = known.look();
        long end = System.nanoTime() + PATIENCE.toNanos();
        while (!brokersHave(version)) {
            if (System.nanoTime() - end > 0) {
                throw new Refusal(
                        Refusal.Kind.TIMEOUT,
                        "SM-USER-NOT-SPREAD",
                        "The change to user " + name + " is saved, but the brokers did not apply it within "
                                + PATIENCE.toSeconds()
                                + " s. It takes effect once a quorum of nodes is running. If a password was being generated, set a new one afterward");
            }
            Thread.sleep(REST);
        }
        // Until now the brokers let him open a connection as he was.
        sessions.close(name);
    }

    /// A node that is away tells no version, and learns of the users before it takes clients again.
    private boolean brokersHave(long version) {
        try {
            return NodeVersions.read(link, ANSWER_TIME).nodes().stream()
                    .allMatch(node -> node.usersVersion() == null || known.isContainedIn(version, node.usersVersion()));
        } catch (BrokerException | MetadataException _) {
            return false;
        }
    }
}
