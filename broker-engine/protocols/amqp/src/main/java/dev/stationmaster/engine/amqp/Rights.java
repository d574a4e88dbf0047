package dev.stationmaster.engine.amqp;

import dev.stationmaster.engine.stationclient.StationClient;

/// Checks a user's rights on the name of a station or an exchange. Thread-safe.
record Rights(StationClient client) {
    static final String STATION = "station";
    static final String EXCHANGE = "exchange";

    void requireRead(String kind, String name) {
        require(client.mayRead(name), "read", kind, name);
    }

    void requireWrite(String kind, String name) {
        require(client.mayWrite(name), "write to", kind, name);
    }

    void requireEither(String kind, String name) {
        require(client.mayWrite(name) || client.mayRead(name), "use", kind, name);
    }

    private void require(boolean isAllowed, String action, String kind, String name) {
        if (!isAllowed) {
            throw new AmqpException(
                    ReplyCode.ACCESS_REFUSED,
                    "user " + client.identity().user() + " may not " + action + " " + kind + " '" + name + "'");
        }
    }

    /// Names that begin with `amq.` are the broker's.
    static void requireUnreserved(String kind, String name) {
        if (name.startsWith("amq.")) {
            throw new AmqpException(
                    ReplyCode.ACCESS_REFUSED, kind + " name '" + name + "' has the reserved prefix 'amq.'");
        }
    }
}
