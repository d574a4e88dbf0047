package dev.stationmaster.engine.fuzz;

import java.util.List;
import java.util.Random;

/// What may stand where a header block belongs: mostly blocks with something wrong, at times any bytes, at times a
/// sound one.
public final class HeaderBytes {
    private static final List<byte[]> SOUND = List.of(
            Mutations.bytes("NATS/1.0\r\n\r\n"),
            Mutations.bytes("NATS/1.0 503\r\n\r\n"),
            Mutations.bytes("NATS/1.0 100 Idle Heartbeat\r\nNats-Last-Consumer: 3\r\n\r\n"),
            Mutations.bytes("NATS/1.0\r\nmsg-id: a\r\nNats-Msg-Id:b\r\n$memphis_producedBy: p\r\n\r\n"),
            Mutations.bytes("NATS/1.0\r\nNats-Expected-Last-Sequence: 7\r\nNats-Expected-Stream: S\r\n\r\n"),
            Mutations.bytes("NATS/1.0\r\nNats-Expected-Last-Subject-Sequence: 7\r\nNats-Rollup: sub\r\n\r\n"));

    private final Random random;
    private final Mutations mutations;

    public HeaderBytes(Random random) {
        this.random = random;
        this.mutations = new Mutations(random);
    }

    /// Never empty: that is a message without headers.
    public byte[] next() {
        byte[] sound = SOUND.get(random.nextInt(SOUND.size()));
        byte[] bytes = switch (random.nextInt(8)) {
            case 0 -> sound;
            case 1, 2 -> any(1 + random.nextInt(14));
            default -> mutations.spoil(sound);
        };
        return bytes.length == 0 ? any(1) : bytes;
    }

    private byte[] any(int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }
}
