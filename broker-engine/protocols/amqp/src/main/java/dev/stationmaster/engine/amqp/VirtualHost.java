package dev.stationmaster.engine.amqp;

/// A namespace of exchanges and queues. Inside the server, and in the records [Exchange], [Queue] and [Binding], their
/// names are *qualified*: they include the virtual host. Clients see only the *local* name. In the default virtual host
/// both are the same.
record VirtualHost(String name) {
    static final VirtualHost DEFAULT = new VirtualHost("/");

    /// Not valid in the name of a virtual host, nor at the start of a local name.
    private static final char SEPARATOR = '\0';

    /// The virtual host of a qualified name.
    static VirtualHost of(String qualified) {
        return isQualified(qualified)
                ? new VirtualHost(qualified.substring(1, qualified.indexOf(SEPARATOR, 1)))
                : DEFAULT;
    }

    static String localName(String qualified) {
        return isQualified(qualified) ? qualified.substring(qualified.indexOf(SEPARATOR, 1) + 1) : qualified;
    }

    private static boolean isQualified(String name) {
        return !name.isEmpty() && name.charAt(0) == SEPARATOR;
    }

    /// @throws AmqpException if the name begins with a NUL character
    String qualify(String local) {
        if (isQualified(local)) {
            throw AmqpException.precondition("the name of a queue or an exchange must not begin with a NUL character");
        }
        return equals(DEFAULT) ? local : SEPARATOR + name + SEPARATOR + local;
    }
}
