package dev.stationmaster.engine.simulation.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Path;

/// An open file of a [SimulatedDisk], or a directory that is opened for an fsync.
final class MemoryChannel extends FileChannel {
    private final MemoryProvider provider;
    private final Path path;
    private final Inode inode;
    private long position;

    MemoryChannel(MemoryProvider provider, Path path, Inode inode, long position) {
        this.path = path;
        this.provider = provider;
        this.inode = inode;
        this.position = position;
    }

    private FileInode file() throws IOException {
        provider.requireOpen();
        if (!isOpen()) {
            throw new ClosedChannelException();
        }
        if (inode instanceof FileInode file) {
            return file;
        }
        throw new IOException("Is a directory");
    }

    @Override
    public int read(ByteBuffer target, long offset) throws IOException {
        provider.beforeRead.accept(path);
        return file().read(target, offset);
    }

    @Override
    public int read(ByteBuffer target) throws IOException {
        int count = read(target, position);
        position += Math.max(0, count);
        return count;
    }

    @Override
    public long read(ByteBuffer[] targets, int offset, int length) {
        throw unsupported();
    }

    @Override
    public int write(ByteBuffer source, long offset) throws IOException {
        provider.beforeWrite();
        return file().write(source, offset);
    }

    @Override
    public int write(ByteBuffer source) throws IOException {
        int count = write(source, position);
        position += count;
        return count;
    }

    @Override
    public long write(ByteBuffer[] sources, int offset, int length) {
        throw unsupported();
    }

    @Override
    public long position() {
        return position;
    }

    @Override
    public FileChannel position(long newPosition) {
        position = newPosition;
        return this;
    }

    @Override
    public long size() throws IOException {
        return file().size();
    }

    @Override
    public FileChannel truncate(long size) throws IOException {
        provider.beforeWrite();
        file().truncate(size);
        position = Math.min(position, size);
        return this;
    }

    @Override
    public void force(boolean metadata) throws IOException {
        provider.beforeWrite();
        inode.fsync();
    }

    @Override
    public long transferTo(long offset, long count, WritableByteChannel target) {
        throw unsupported();
    }

    @Override
    public long transferFrom(ReadableByteChannel source, long offset, long count) {
        throw unsupported();
    }

    @Override
    public MappedByteBuffer map(MapMode mode, long offset, long size) {
        throw unsupported();
    }

    @Override
    public FileLock lock(long offset, long size, boolean shared) {
        throw unsupported();
    }

    @Override
    public FileLock tryLock(long offset, long size, boolean shared) {
        throw unsupported();
    }

    @Override
    protected void implCloseChannel() {}

    private static UnsupportedOperationException unsupported() {
        return new UnsupportedOperationException("the simulated disk does not implement this operation");
    }
}
