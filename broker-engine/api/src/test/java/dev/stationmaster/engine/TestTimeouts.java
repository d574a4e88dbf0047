package dev.stationmaster.engine;

import java.time.Duration;
import java.util.Map;

/// Timeouts for nodes in tests: long enough that a starved machine causes no elections and refuses no logins.
public final class TestTimeouts {
    public static final Duration ELECTION = Duration.ofSeconds(2);
    public static final Duration LOGIN = Duration.ofMinutes(1);

    /// For a [NodeConfig].
    public static final NodeConfig.Timeouts NODE =
            NodeConfig.Timeouts.DEFAULT.withElection(ELECTION).withLogin(LOGIN);

    /// For the environment of a broker process.
    public static final Map<String, String> ENVIRONMENT = Map.of(
            "STATIONMASTER_ELECTION_TIMEOUT_MS", Long.toString(ELECTION.toMillis()),
            "STATIONMASTER_LOGIN_TIMEOUT_MS", Long.toString(LOGIN.toMillis()));

    private TestTimeouts() {}
}
