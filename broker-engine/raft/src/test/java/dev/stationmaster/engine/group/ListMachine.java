package dev.stationmaster.engine.group;

import dev.stationmaster.engine.replication.Outcome;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// A machine that keeps a list of texts: command `1 1 text` or `2 1 text` appends one and answers its number.
public final class ListMachine implements GroupMachine {
    final GroupScope context;
    final List<String> texts = Collections.synchronizedList(new ArrayList<>());
    volatile int restored = -1;
    public volatile boolean keepTexts = true;
    volatile long lastTimeNanos;
    long count;
    Runnable beforeApply = () -> {};

    public ListMachine(GroupScope context) {
        this.context = context;
    }

    public static byte[] append(String text) {
        return command(1, text);
    }

    /// As [#append], but it counts as an acknowledgement, not as a message.
    static byte[] note(String text) {
        return command(2, text);
    }

    private static byte[] command(int kind, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(2 + bytes.length)
                .put((byte) kind)
                .put((byte) 1)
                .put(bytes)
                .array();
    }

    @Override
    public boolean understands(int kind, int version) {
        return (kind == 1 || kind == 2) && version == 1;
    }

    @Override
    public boolean storesMessage(int kind) {
        return kind == 1;
    }

    @Override
    public Outcome apply(ByteBuffer command, ByteBuffer payload, long groupTimeNanos, long index) {
        beforeApply.run();
        if (groupTimeNanos < lastTimeNanos) {
            throw new IllegalStateException("group time fell");
        }
        lastTimeNanos = groupTimeNanos;
        count++;
        if (keepTexts) {
            byte[] text = new byte[command.remaining() - 2];
            command.position(command.position() + 2).get(text);
            texts.add(new String(text, StandardCharsets.UTF_8));
        }
        return new Outcome.Stored(count);
    }

    @Override
    public void writeImage(DataOutput out) throws IOException {
        out.writeLong(count);
        out.writeInt(texts.size());
        for (String text : texts) {
            out.writeUTF(text);
        }
    }

    @Override
    public void restore(DataInput in) throws IOException {
        count = in.readLong();
        int size = in.readInt();
        for (int i = 0; i < size; i++) {
            texts.add(in.readUTF());
        }
        restored = size;
    }
}
