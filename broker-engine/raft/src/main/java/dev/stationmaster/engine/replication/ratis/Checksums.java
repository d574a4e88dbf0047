package dev.stationmaster.engine.replication.ratis;

import java.util.zip.CRC32C;

/// The checksum of all Raft files.
final class Checksums {
    private Checksums() {}

    static int crc32c(byte[] bytes, int fromInclusive, int toExclusive) {
        CRC32C checksum = new CRC32C();
        checksum.update(bytes, fromInclusive, toExclusive - fromInclusive);
        return (int) checksum.getValue();
    }
}
