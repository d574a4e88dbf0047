package dev.stationmaster.gateway;

import dev.stationmaster.metadata.OwnerOnly;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A way to a process of the same user on this machine, found by a path: both its ends. Thread-safe.
///
/// The path is a Unix-domain socket of mode 0600. Where the system or the file system has none, it is a file for its
/// owner alone with a port of the loopback and two secrets, `PORT CALL ANSWER`. The caller sends the first, since
/// anybody can reach a port. The listener answers with the second, since anybody can take the port of a dead one.
public final class ControlChannel implements AutoCloseable {
    private static final String LOOPBACK = "127.0.0.1";
    private static final int SECRET_BYTES = 32;

    private record Secrets(String call, String answer) {}

    private final Path path;
    private final ServerSocketChannel server;
    private final @Nullable Secrets secrets;

    private ControlChannel(Path path, ServerSocketChannel server, @Nullable Secrets secrets) {
        this.path = path;
        this.server = server;
        this.secrets = secrets;
    }

    /// Listens at a path that no living process has.
    public static ControlChannel listen(Path path) throws IOException {
        Files.deleteIfExists(path);
        try {
            return onSocket(path);
        } catch (IOException | UnsupportedOperationException none) {
            log().info(
                            "Failed to create a Unix domain socket at {} ({}); using a loopback port instead",
                            path,
                            none.getMessage());
            return onLoopback(path);
        }
    }

    /// A blocking connection to who listens at the path.
    public static SocketChannel connect(Path path) throws IOException {
        try {
            return Files.isRegularFile(path)
                    ? callLoopback(path)
                    : SocketChannel.open(UnixDomainSocketAddress.of(path));
        } catch (UnsupportedOperationException | IllegalArgumentException unusable) {
            throw new IOException("no process is listening at " + path, unusable);
        }
    }

    public Path path() {
        return path;
    }

    /// Waits for the next caller, who is nobody until [#admit] has returned.
    public SocketChannel accept() throws IOException {
        return server.accept();
    }

    /// Sees that a caller is the owner; may wait some seconds for him.
    ///
    /// @throws IOException when he is not
    public void admit(SocketChannel caller) throws IOException {
        if (secrets != null) {
            expect(caller, secrets.call());
            say(caller, secrets.answer());
        }
    }

    public boolean isOpen() {
        return server.isOpen();
    }

    @Override
    public void close() throws IOException {
        server.close();
        Files.deleteIfExists(path);
    }

    private static ControlChannel onSocket(Path path) throws IOException {
        ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        try {
            server.bind(UnixDomainSocketAddress.of(path));
            if (isPosix(path)) {
                Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rw-------"));
            }
            return new ControlChannel(path, server, null);
        } catch (IOException cause) {
            server.close();
            throw cause;
        }
    }

    private static ControlChannel onLoopback(Path path) throws IOException {
        ServerSocketChannel server = ServerSocketChannel.open();
        try {
            server.bind(new InetSocketAddress(InetAddress.ofLiteral(LOOPBACK), 0));
            Secrets secrets = new Secrets(secret(), secret());
            createForOwner(path);
            Files.writeString(path, server.socket().getLocalPort() + " " + secrets.call() + " " + secrets.answer());
            return new ControlChannel(path, server, secrets);
        } catch (IOException cause) {
            server.close();
            throw cause;
        }
    }

    private static SocketChannel callLoopback(Path path) throws IOException {
        String[] words = Files.readString(path).split(" ");
        if (words.length != 3) {
            throw new IOException(path + " is incomplete");
        }
        SocketChannel channel =
                SocketChannel.open(new InetSocketAddress(InetAddress.ofLiteral(LOOPBACK), Integer.parseInt(words[0])));
        try {
            say(channel, words[1]);
            expect(channel, words[2]);
            return channel;
        } catch (IOException cause) {
            channel.close();
            throw cause;
        }
    }

    private static void say(SocketChannel channel, String secret) throws IOException {
        channel.socket().getOutputStream().write(secret.getBytes(StandardCharsets.US_ASCII));
    }

    /// The time limit is the socket's: it does not hold for what is read from the channel afterwards.
    private static void expect(SocketChannel channel, String secret) throws IOException {
        channel.socket().setSoTimeout((int) Patience.READ.toMillis());
        byte[] shown = channel.socket().getInputStream().readNBytes(2 * SECRET_BYTES);
        if (!MessageDigest.isEqual(shown, secret.getBytes(StandardCharsets.US_ASCII))) {
            throw new IOException("the peer failed to authenticate");
        }
    }

    private static String secret() {
        byte[] bytes = new byte[SECRET_BYTES];
        new SecureRandom().nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    private static void createForOwner(Path file) throws IOException {
        Files.deleteIfExists(file);
        OwnerOnly.create(file);
    }

    private static boolean isPosix(Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix");
    }

    /// Not a field, so that a command with nothing to log does not initialize Logback.
    private static Logger log() {
        return LoggerFactory.getLogger(ControlChannel.class);
    }
}
