package dev.stationmaster.engine.amqp;

import dev.stationmaster.engine.stationclient.StationClient;

/// Checks a user's rights on the name of a station or the qualified name of an exchange. Thread-safe.
record Rights(StationClient client) {
    static final String STATION = "station";
    static final String EXCHANGE = "exchange";

    boolean mayRead(String kind, String name) {
        return client.mayRead(nameInRoles(kind, name));
    }

    boolean mayWrite(String kind, String name) {
        return client.mayWrite(nameInRoles(kind, name));
    }

    private static String nameInRoles(String kind, String name) {
        return kind.equals(EXCHANGE) ? VirtualHost.nameInRoles(name) : name;
    }

    /// @throws AmqpException if the user's role allows no name in the virtual host
    void requireAccess(VirtualHost host) {
        if (host.isDefault()
                ? client.mayUseAnyOutside(VirtualHost.RESERVED_PREFIX)
                : client.mayUseAnyUnder(host.prefix())) {
            return;
        }
        throw new AmqpException(
                ReplyCode.NOT_ALLOWED,
                "access to vhost '" + host.name() + "' refused for user '"
                        + client.identity().user() + "'"
                        + (host.isDefault()
                                ? "; the role allows no name there"
                                : "; the role needs a pattern such as " + host.prefix() + "*"));
    }

    void requireRead(String kind, String name) {
        require(mayRead(kind, name), "read", kind, name);
    }

    void requireWrite(String kind, String name) {
        require(mayWrite(kind, name), "write to", kind, name);
    }

    void requireEither(String kind, String name) {
        require(mayWrite(kind, name) || mayRead(kind, name), "use", kind, name);
    }

    private void require(boolean isAllowed, String action, String kind, String name) {
        if (!isAllowed) {
            throw new AmqpException(
                    ReplyCode.ACCESS_REFUSED,
                    "user " + client.identity().user() + " may not " + action + " " + kind + " '"
                            + nameInRoles(kind, name) + "'");
        }
    }

    /// Names that begin with `amq.` are the broker's.
    static void requireUnreserved(String kind, String name) {
        if (VirtualHost.localName(name).startsWith("amq.")) {
            throw new AmqpException(
                    ReplyCode.ACCESS_REFUSED, kind + " name '" + name + "' has the reserved prefix 'amq.'");
        }
    }
}
