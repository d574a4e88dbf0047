package dev.stationmaster.engine.simulation.disk;

import java.nio.file.FileStore;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.nio.file.WatchService;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.nio.file.spi.FileSystemProvider;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// The `java.nio` view that one process has of a [SimulatedDisk].
final class MemoryFileSystem extends FileSystem {
    private static final Map<String, PathMatcher> MATCHERS = new ConcurrentHashMap<>();

    private final MemoryProvider provider;

    MemoryFileSystem(MemoryProvider provider) {
        this.provider = provider;
    }

    @Override
    public FileSystemProvider provider() {
        return provider;
    }

    @Override
    public Path getPath(String first, String... more) {
        String text = more.length == 0 ? first : first + "/" + String.join("/", more);
        List<String> names =
                Arrays.stream(text.split("/")).filter(name -> !name.isEmpty()).toList();
        return new MemoryPath(this, text.startsWith("/"), names);
    }

    @Override
    public PathMatcher getPathMatcher(String pattern) {
        PathMatcher matcher = MATCHERS.computeIfAbsent(pattern, FileSystems.getDefault()::getPathMatcher);
        return path -> matcher.matches(Path.of(path.toString()));
    }

    @Override
    public void close() {
        provider.close();
    }

    @Override
    public boolean isOpen() {
        return provider.isOpen();
    }

    @Override
    public boolean isReadOnly() {
        return false;
    }

    @Override
    public String getSeparator() {
        return "/";
    }

    @Override
    public Iterable<Path> getRootDirectories() {
        return List.of(getPath("/"));
    }

    @Override
    public Iterable<FileStore> getFileStores() {
        return List.of();
    }

    @Override
    public Set<String> supportedFileAttributeViews() {
        return Set.of("basic");
    }

    @Override
    public UserPrincipalLookupService getUserPrincipalLookupService() {
        throw new UnsupportedOperationException("the simulated disk has no users");
    }

    @Override
    public WatchService newWatchService() {
        throw new UnsupportedOperationException("the simulated disk cannot be watched");
    }
}
