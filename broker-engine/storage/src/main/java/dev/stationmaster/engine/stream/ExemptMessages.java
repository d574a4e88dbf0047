package dev.stationmaster.engine.stream;

import dev.stationmaster.engine.sequence.SequenceSet;
import java.util.function.LongUnaryOperator;

/// The messages that a retention limit does not remove. Confined to the group loop.
final class ExemptMessages {
    private final SequenceSet sequences;

    /// Every message below this sequence is exempt. Only a shortcut: it is in no image and changes no result.
    private long searchFrom;

    ExemptMessages(SequenceSet sequences) {
        this.sequences = sequences;
    }

    /// A message is added when it is stored, never later.
    SequenceSet sequences() {
        return sequences;
    }

    /// The oldest message that is not exempt, 0 for none.
    ///
    /// @param nextMessage returns the first message at or above a sequence, 0 for none
    long oldestOther(LongUnaryOperator nextMessage) {
        long sequence = nextMessage.applyAsLong(searchFrom);
        while (sequence != 0 && sequences.contains(sequence)) {
            searchFrom = sequences.nextAbsent(sequence);
            sequence = nextMessage.applyAsLong(searchFrom);
        }
        return sequence;
    }
}
