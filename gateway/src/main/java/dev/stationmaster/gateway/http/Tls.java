package dev.stationmaster.gateway.http;

import dev.stationmaster.engine.contract.Handshakes;
import dev.stationmaster.engine.contract.PemFiles;
import dev.stationmaster.engine.contract.Reloaded;
import dev.stationmaster.engine.contract.TlsFiles;
import io.netty.channel.Channel;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLException;

/// What a listener shows to callers who must speak TLS, and asks of them. Files that change count from the next
/// connection on. Thread-safe.
public final class Tls {
    private final Reloaded<SslContext> context;
    private final Executor handshakes = Handshakes.thread();

    private Tls(Reloaded<SslContext> context) {
        this.context = context;
    }

    /// @throws IOException naming the files when they hold something else
    public static Tls of(TlsFiles files) throws IOException {
        try {
            return new Tls(Reloaded.of(files.paths(), () -> read(files)));
        } catch (IllegalArgumentException e) {
            throw new IOException("Failed to set up TLS: " + e.getMessage(), e);
        }
    }

    private static SslContext read(TlsFiles files) {
        X509Certificate[] chain = PemFiles.certificates(Path.of(files.certificate()));
        SslContextBuilder builder = SslContextBuilder.forServer(PemFiles.keyOf(chain[0], Path.of(files.key())), chain)
                .protocols("TLSv1.3", "TLSv1.2");
        files.trustedPath()
                .ifPresent(file ->
                        builder.trustManager(PemFiles.certificates(file)).clientAuth(ClientAuth.REQUIRE));
        try {
            return builder.build();
        } catch (SSLException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    SslHandler handler(Channel channel) {
        return context.current().newHandler(channel.alloc(), handshakes);
    }
}
