package dev.stationmaster.engine.amqp;

import dev.stationmaster.engine.amqpcodec.WireFormat;
import java.util.regex.Pattern;

/// A namespace of exchanges and queues. Inside the server, and in the records [Exchange], [Queue] and [Binding], their
/// names are *qualified*: they include the virtual host. Clients see only the *local* name. In the default virtual host
/// both are the same.
///
/// A virtual host is not stored: it exists for every user whose role allows a name with its [#prefix].
record VirtualHost(String name) {
    static final VirtualHost DEFAULT = new VirtualHost("/");

    /// Begins the [#prefix] of every virtual host but the default one.
    static final String RESERVED_PREFIX = "vhost.";

    /// Moves a name of the default virtual host out of [#RESERVED_PREFIX].
    private static final String ESCAPE_PREFIX = "default.";

    private static final int READABLE_CHARS_MAX = 32;

    /// Has no dot, so no prefix begins with another, and does not end like a hashed name.
    private static final Pattern PLAIN = Pattern.compile("(?!.*-[0-9a-f]{16}$)[a-z0-9_-]{1,48}");

    private static final Pattern QUOTED_QUALIFIER = Pattern.compile("'\\x00[^\\x00]+\\x00");

    /// Not valid in the name of a virtual host, nor at the start of a local name.
    private static final char SEPARATOR = '\0';

    /// @throws AmqpException if the name cannot be that of a virtual host
    static VirtualHost parse(String name) {
        if (name.isEmpty()) {
            throw new AmqpException(
                    ReplyCode.NOT_ALLOWED, "the virtual host's name is empty; the default one is '/', or %2F in a URL");
        }
        if (!WireFormat.isShort(name) || name.chars().anyMatch(Character::isISOControl)) {
            throw new AmqpException(
                    ReplyCode.NOT_ALLOWED,
                    "a virtual host's name must have at most 255 bytes and no control character");
        }
        return new VirtualHost(name);
    }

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
        return !name.isEmpty() && name.charAt(0) == SEPARATOR && name.indexOf(SEPARATOR, 1) > 1;
    }

    /// Replaces the qualified names that a message has in single quotes by the local ones.
    static String withLocalNames(String message) {
        return QUOTED_QUALIFIER.matcher(message).replaceAll("'");
    }

    /// What role patterns are matched against for an exchange.
    static String nameInRoles(String qualifiedExchange) {
        VirtualHost host = of(qualifiedExchange);
        return host.isDefault() ? escaped(qualifiedExchange) : host.prefix() + localName(qualifiedExchange);
    }

    /// Keeps a name of the default virtual host away from the roles of the others. Roles ignore case and read `#` as a
    /// dot.
    static String escaped(String name) {
        boolean isReserved =
                name.replace('#', '.').regionMatches(true, 0, RESERVED_PREFIX, 0, RESERVED_PREFIX.length());
        return isReserved ? ESCAPE_PREFIX + name : name;
    }

    boolean isDefault() {
        return equals(DEFAULT);
    }

    /// Begins the names of its queues' stations, and those of its exchanges in roles: `vhost.NAME.`, or `""` for the
    /// default virtual host. It is stored with each queue, and must not change.
    String prefix() {
        if (isDefault()) {
            return "";
        }
        String token = PLAIN.matcher(name).matches()
                ? name
                : QueueAddress.hashed(name, READABLE_CHARS_MAX, "host").replace('.', '-');
        return RESERVED_PREFIX + token + ".";
    }

    /// @throws AmqpException if the name begins with a NUL character
    String qualify(String local) {
        if (!local.isEmpty() && local.charAt(0) == SEPARATOR) {
            throw AmqpException.precondition("the name of a queue or an exchange must not begin with a NUL character");
        }
        return isDefault() ? local : SEPARATOR + name + SEPARATOR + local;
    }
}
