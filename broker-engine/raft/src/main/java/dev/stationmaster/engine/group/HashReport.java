package dev.stationmaster.engine.group;

import dev.stationmaster.engine.replication.LogReplica.Position;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// What a replica tells the others so that they can compare themselves with it.
///
/// @param samples ascending by index
/// @param positions of entries that the replica has applied
record HashReport(List<Sample> samples, List<Position> positions) {
    /// A replica's hashes after one entry.
    ///
    /// @param appliedHash see [AppliedHash]
    /// @param stateHash see [GroupMachine#hashState]; [#UNKNOWN] matches any
    record Sample(Position position, long appliedHash, long stateHash) {
        static final long UNKNOWN = 0;

        long index() {
            return position.index();
        }

        boolean matches(Sample other) {
            return position.equals(other.position)
                    && appliedHash == other.appliedHash
                    && (stateHash == other.stateHash || stateHash == UNKNOWN || other.stateHash == UNKNOWN);
        }
    }

    enum Comparison {
        EQUAL,
        DIFFERENT,
        /// The reports have no index in common.
        UNKNOWN
    }

    /// Compares at the highest common index.
    Comparison compare(HashReport other) {
        if (hasSupersededEntry(other) || other.hasSupersededEntry(this)) {
            return Comparison.DIFFERENT;
        }
        for (Sample own : samples.reversed()) {
            for (Sample theirs : other.samples.reversed()) {
                if (own.index() == theirs.index()) {
                    return own.matches(theirs) ? Comparison.EQUAL : Comparison.DIFFERENT;
                }
            }
        }
        return Comparison.UNKNOWN;
    }

    /// Terms never fall within one log, so this shows a difference even without a common index.
    private boolean hasSupersededEntry(HashReport other) {
        return other.allPositions().anyMatch(this::isSupersededBy);
    }

    /// Whether this replica has applied an entry of an earlier term at or after the position.
    boolean isSupersededBy(Position other) {
        return allPositions().anyMatch(own -> own.index() >= other.index() && own.term() < other.term());
    }

    private Stream<Position> allPositions() {
        return Stream.concat(positions.stream(), samples.stream().map(Sample::position));
    }

    HashReport with(Position applied) {
        return new HashReport(
                samples, Stream.concat(positions.stream(), Stream.of(applied)).toList());
    }

    HashReport through(long indexInclusive) {
        return new HashReport(
                samples.stream()
                        .filter(sample -> sample.index() <= indexInclusive)
                        .toList(),
                positions.stream()
                        .filter(position -> position.index() <= indexInclusive)
                        .toList());
    }

    byte[] toBytes() {
        ByteBuffer out = ByteBuffer.allocate(2 + 32 * samples.size() + 16 * positions.size());
        out.put((byte) samples.size());
        for (Sample sample : samples) {
            out.putLong(sample.position().term()).putLong(sample.index());
            out.putLong(sample.appliedHash()).putLong(sample.stateHash());
        }
        out.put((byte) positions.size());
        positions.forEach(position -> out.putLong(position.term()).putLong(position.index()));
        return out.array();
    }

    static HashReport read(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        List<Sample> samples = new ArrayList<>();
        for (int left = in.get(); left > 0; left--) {
            samples.add(new Sample(new Position(in.getLong(), in.getLong()), in.getLong(), in.getLong()));
        }
        List<Position> positions = new ArrayList<>();
        for (int left = in.get(); left > 0; left--) {
            positions.add(new Position(in.getLong(), in.getLong()));
        }
        return new HashReport(samples, positions);
    }
}
