package dev.stationmaster.engine.simulation.disk;

import java.io.IOException;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.AccessMode;
import java.nio.file.CopyOption;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileStore;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileAttributeView;
import java.nio.file.spi.FileSystemProvider;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/// The file operations of one process on a [SimulatedDisk]. Once it is closed, the process is dead and all of them
/// fail.
final class MemoryProvider extends FileSystemProvider {
    private final MemoryFileSystem fileSystem = new MemoryFileSystem(this);
    private final DirectoryInode root;
    private final Runnable beforeWrite;
    private boolean open = true;

    /// See [HeldFiles].
    boolean refusesDeletes;

    boolean refusesOpening;

    /// See [SimulatedDisk#observeReads].
    Consumer<Path> beforeRead = _ -> {};

    /// @param beforeWrite runs before each change and each fsync, and may close the file system
    MemoryProvider(DirectoryInode root, Runnable beforeWrite) {
        this.root = root;
        this.beforeWrite = beforeWrite;
    }

    void close() {
        open = false;
    }

    boolean isOpen() {
        return open;
    }

    void requireOpen() throws IOException {
        if (!open) {
            throw new IOException("the simulated process has crashed");
        }
    }

    void beforeWrite() throws IOException {
        requireOpen();
        beforeWrite.run();
        requireOpen();
    }

    private Inode find(Path path) {
        Inode inode = root;
        for (String name : ((MemoryPath) path).normalize().names()) {
            inode = inode instanceof DirectoryInode directory
                    ? directory.entries().get(name)
                    : null;
        }
        return inode;
    }

    private Inode require(Path path) throws IOException {
        requireOpen();
        Inode inode = find(path);
        if (inode == null) {
            throw new NoSuchFileException(path.toString());
        }
        return inode;
    }

    private DirectoryInode directory(Path path) throws IOException {
        if (require(path) instanceof DirectoryInode directory) {
            return directory;
        }
        throw new NotDirectoryException(path.toString());
    }

    private DirectoryInode parent(Path path) throws IOException {
        return directory(path.toRealPath().getParent());
    }

    private static String name(Path path) {
        return path.normalize().getFileName().toString();
    }

    private void create(Path path, Inode inode) throws IOException {
        if (find(path) != null) {
            throw new FileAlreadyExistsException(path.toString());
        }
        DirectoryInode parent = parent(path);
        beforeWrite();
        parent.link(name(path), inode);
    }

    @Override
    public FileChannel newFileChannel(Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes)
            throws IOException {
        if (refusesOpening) {
            throw new AccessDeniedException(path.toString());
        }
        if (options.contains(StandardOpenOption.CREATE_NEW)
                || (options.contains(StandardOpenOption.CREATE) && find(path) == null)) {
            create(path, new FileInode());
        }
        Inode inode = require(path);
        FileChannel channel =
                new MemoryChannel(this, path, inode, options.contains(StandardOpenOption.APPEND) ? inode.size() : 0);
        return options.contains(StandardOpenOption.TRUNCATE_EXISTING) && inode.size() > 0
                ? channel.truncate(0)
                : channel;
    }

    @Override
    public SeekableByteChannel newByteChannel(
            Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes) throws IOException {
        return newFileChannel(path, options);
    }

    @Override
    public DirectoryStream<Path> newDirectoryStream(Path path, DirectoryStream.Filter<? super Path> filter)
            throws IOException {
        List<Path> accepted = new ArrayList<>();
        for (String name : directory(path).entries().keySet()) {
            if (filter.accept(path.resolve(name))) {
                accepted.add(path.resolve(name));
            }
        }
        return new DirectoryStream<>() {
            @Override
            public Iterator<Path> iterator() {
                return accepted.iterator();
            }

            @Override
            public void close() {}
        };
    }

    @Override
    public void createDirectory(Path path, FileAttribute<?>... attributes) throws IOException {
        create(path, new DirectoryInode());
    }

    @Override
    public void createLink(Path link, Path existing) throws IOException {
        create(link, require(existing));
    }

    @Override
    public void delete(Path path) throws IOException {
        if (refusesDeletes && require(path) instanceof FileInode) {
            throw new AccessDeniedException(path.toString());
        }
        if (require(path) instanceof DirectoryInode directory
                && !directory.entries().isEmpty()) {
            throw new DirectoryNotEmptyException(path.toString());
        }
        beforeWrite();
        parent(path).unlink(name(path));
    }

    @Override
    public void copy(Path source, Path target, CopyOption... options) throws IOException {
        Files.write(target, Files.readAllBytes(source));
    }

    /// Always replaces the target, as `rename(2)` does.
    @Override
    public void move(Path source, Path target, CopyOption... options) throws IOException {
        Inode inode = require(source);
        DirectoryInode from = parent(source);
        DirectoryInode to = parent(target);
        beforeWrite();
        if (from.equals(to)) {
            from.rename(name(source), name(target));
        } else {
            to.link(name(target), inode);
            from.unlink(name(source));
        }
    }

    @Override
    public void checkAccess(Path path, AccessMode... modes) throws IOException {
        require(path);
    }

    @Override
    public boolean exists(Path path, LinkOption... options) {
        return open && find(path) != null;
    }

    @Override
    public <A extends BasicFileAttributes> A readAttributes(Path path, Class<A> type, LinkOption... options)
            throws IOException {
        return type.cast(require(path));
    }

    @Override
    public Map<String, Object> readAttributes(Path path, String attributes, LinkOption... options) {
        throw new UnsupportedOperationException("the simulated disk has basic attributes only");
    }

    @Override
    public <V extends FileAttributeView> V getFileAttributeView(Path path, Class<V> type, LinkOption... options) {
        return null;
    }

    @Override
    public void setAttribute(Path path, String attribute, Object value, LinkOption... options) {
        throw new UnsupportedOperationException("the simulated disk has basic attributes only");
    }

    @Override
    public boolean isSameFile(Path one, Path other) throws IOException {
        return require(one).equals(require(other));
    }

    @Override
    public boolean isHidden(Path path) {
        return false;
    }

    @Override
    public FileStore getFileStore(Path path) throws IOException {
        throw new IOException("the simulated disk does not report its space");
    }

    @Override
    public String getScheme() {
        return "memory";
    }

    @Override
    public FileSystem newFileSystem(URI uri, Map<String, ?> environment) {
        throw new UnsupportedOperationException("a file system comes from SimulatedDisk.mount");
    }

    @Override
    public FileSystem getFileSystem(URI uri) {
        return fileSystem;
    }

    @Override
    public Path getPath(URI uri) {
        return fileSystem.getPath(uri.getPath());
    }
}
