package dev.stationmaster.engine.replication;

import dev.stationmaster.engine.image.Fields;
import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.replication.PartitionCommand.Firing;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// Bytes of the lists in commands: a count, then the fields of each element.
final class CommandLists {
    private static final int ELEMENTS_MAX = 1 << 16;

    private CommandLists() {}

    static void writeMessages(DataOutput out, List<Message> messages) throws IOException {
        Fields.writeCount(out, messages.size());
        for (Message message : messages) {
            Fields.writeText(out, message.subject());
            Fields.writeBytes(out, message.headers());
            Fields.writeBytes(out, message.payload());
        }
    }

    static List<Message> readMessages(DataInput in) throws IOException {
        List<Message> messages = new ArrayList<>();
        for (int left = Fields.readSize(in, ELEMENTS_MAX); left > 0; left--) {
            messages.add(new Message(Fields.readText(in), "", Fields.readBytes(in), Fields.readBytes(in)));
        }
        return messages;
    }

    /// Whether the firings need the version in which each has a flag.
    static boolean holdsAny(List<Firing> firings) {
        return firings.stream().anyMatch(Firing::isHeld);
    }

    static void writeFirings(DataOutput out, List<Firing> firings) throws IOException {
        boolean hasFlags = holdsAny(firings);
        Fields.writeCount(out, firings.size());
        for (Firing firing : firings) {
            Fields.writeCount(out, firing.sequence());
            Fields.writeCount(out, firing.dueNanos());
            Fields.writeCount(out, firing.nextNanos());
            Fields.writeCount(out, firing.missed());
            if (hasFlags) {
                out.writeBoolean(firing.isHeld());
            }
        }
    }

    static List<Firing> readFirings(DataInput in, boolean hasFlags) throws IOException {
        List<Firing> firings = new ArrayList<>();
        for (int left = Fields.readSize(in, ELEMENTS_MAX); left > 0; left--) {
            firings.add(new Firing(
                    Fields.readCount(in),
                    Fields.readCount(in),
                    Fields.readCount(in),
                    Fields.readCount(in),
                    hasFlags && in.readBoolean()));
        }
        return firings;
    }
}
