package dev.stationmaster.desktop.boot;

import dev.stationmaster.desktop.cluster.SocketPlace;
import dev.stationmaster.desktop.preferences.Preferences;
import dev.stationmaster.engine.input.Variables;
import dev.stationmaster.gateway.ControlChannel;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps a user to one console on a display: who starts another one calls the first to the front.
///
/// The first holds a lock on a small file as long as it lives, and listens on the socket that the file names.
/// A process that finds the file locked connects there and sends its arguments. Owns one virtual thread.
final class OnlyConsole implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(OnlyConsole.class);
    private static final Duration CALL_PATIENCE = Duration.ofSeconds(10);
    private static final int POLL_MILLIS = 50;
    private static final int ARGUMENT_BYTES_MAX = 64 << 10;
    private static final String SEPARATOR = "\0";
    /// Behind the content, since a locked part cannot be read on Windows.
    private static final long LOCKED_BYTE = Long.MAX_VALUE - 1;

    private final FileChannel file;
    private final ControlChannel calls;

    private OnlyConsole(FileChannel file, ControlChannel calls) {
        this.file = file;
        this.calls = calls;
    }

    /// As [#claim(Path, String, List)], for this user and display.
    static Optional<OnlyConsole> claim(List<String> arguments) throws IOException {
        Path folder = Preferences.usualFile().resolveSibling("run");
        return claim(folder, Variables.all().getOrDefault("DISPLAY", ""), arguments);
    }

    /// @param display where its window is, `""` where a system has only one
    /// @return empty when another console runs there; it has been called
    static Optional<OnlyConsole> claim(Path folder, String display, List<String> arguments) throws IOException {
        Files.createDirectories(folder);
        String name = "console" + display.replaceAll("[^A-Za-z0-9]", "-");
        Path lock = folder.resolve(name + ".lock");
        FileChannel file = FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        if (tryLock(file) == null) {
            file.close();
            call(lock, arguments);
            return Optional.empty();
        }
        Path path = SocketPlace.in(folder, name + ".sock");
        ControlChannel calls = ControlChannel.listen(path);
        file.truncate(0);
        file.write(ByteBuffer.wrap(path.toString().getBytes(StandardCharsets.UTF_8)));
        return Optional.of(new OnlyConsole(file, calls));
    }

    /// @param action receives the arguments of each call, on a thread of ours
    void onCall(Consumer<List<String>> action) {
        Thread.ofVirtual().name("console-calls").start(() -> {
            while (calls.isOpen()) {
                try (SocketChannel caller = calls.accept()) {
                    answer(caller, action);
                } catch (IOException closed) {
                    return;
                }
            }
        });
    }

    @Override
    public void close() {
        try {
            calls.close();
            file.close();
        } catch (IOException cause) {
            LOG.warn("Failed to remove {}: {}", calls.path(), cause.getMessage());
        }
    }

    private void answer(SocketChannel caller, Consumer<List<String>> action) {
        try {
            calls.admit(caller);
            String text =
                    new String(Channels.newInputStream(caller).readNBytes(ARGUMENT_BYTES_MAX), StandardCharsets.UTF_8);
            action.accept(text.isEmpty() ? List.of() : List.of(text.split(SEPARATOR, -1)));
        } catch (IOException stranger) {
            LOG.debug("Rejected a connection to the console socket: {}", stranger.getMessage());
        }
    }

    private static @Nullable FileLock tryLock(FileChannel file) throws IOException {
        try {
            return file.tryLock(LOCKED_BYTE, 1, false);
        } catch (OverlappingFileLockException held) {
            return null;
        }
    }

    /// The other one may be starting itself, and the file still name the socket of one that is gone.
    private static void call(Path lock, List<String> arguments) throws IOException {
        long giveUp = System.nanoTime() + CALL_PATIENCE.toNanos();
        while (true) {
            try (SocketChannel console = ControlChannel.connect(Path.of(Files.readString(lock)))) {
                Channels.newOutputStream(console)
                        .write(String.join(SEPARATOR, arguments).getBytes(StandardCharsets.UTF_8));
                return;
            } catch (IOException early) {
                if (System.nanoTime() > giveUp) {
                    throw new IOException("The running console did not respond: " + early.getMessage(), early);
                }
            }
            try {
                TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
                throw new IOException("interrupted", interrupted);
            }
        }
    }
}
