package dev.stationmaster.engine.contract;

/// The name under which AMQP clients know a station.
public record QueueName(String station, String vhost, String name) {
    /// As users read and type it: the name, followed by `@` and the virtual host unless that is `/`.
    public String label() {
        return vhost.equals("/") ? name : name + "@" + vhost;
    }

    /// Whether it has this label, or this name in any virtual host, or this station.
    public boolean matches(String text) {
        return name.equals(text) || station.equals(text) || label().equals(text);
    }
}
