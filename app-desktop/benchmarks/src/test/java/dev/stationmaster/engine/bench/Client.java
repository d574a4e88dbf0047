package dev.stationmaster.engine.bench;

import java.util.List;

/// The NATS clients that `--client` chooses from.
enum Client {
    JNATS("jnats"),
    NATS_GO("nats.go"),
    RAW("raw");

    static final List<Client> ALL = List.of(values());

    private final String title;

    Client(String title) {
        this.title = title;
    }

    static Client named(String title) {
        return ALL.stream()
                .filter(client -> client.title.equals(title))
                .findFirst()
                .orElseThrow(
                        () -> new IllegalArgumentException("--client " + title + " (expected: jnats, nats.go or raw)"));
    }

    @Override
    public String toString() {
        return title;
    }
}
