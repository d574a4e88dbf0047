package dev.stationmaster.engine.net;

import dev.stationmaster.engine.contract.PemFiles;
import dev.stationmaster.engine.contract.Reloaded;
import dev.stationmaster.engine.protocol.ServerOpEncoder;
import dev.stationmaster.engine.session.Preamble;
import dev.stationmaster.engine.session.TransportRefusals;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import io.netty.util.concurrent.Future;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/// Stands before a client's session until its first bytes say whether it speaks TLS.
///
/// INFO goes out in clear text and the client upgrades the same connection; or, where the client's hello is expected
/// first, INFO waits for the end of the handshake, and after a while without a hello it goes out in clear text all the
/// same. A client that stays in clear text is refused unless TLS is optional.
final class TlsDoor extends ChannelInboundHandlerAdapter {
    static final String TLS = "tls";

    private final SslContext context;
    private final TlsSettings settings;
    private final Supplier<ChannelHandler> session;
    private final TransportRefusals refusals;
    private boolean greeted;
    private @Nullable Future<?> timer;

    TlsDoor(SslContext context, TlsSettings settings, Supplier<ChannelHandler> session, TransportRefusals refusals) {
        this.context = context;
        this.settings = settings;
        this.session = session;
        this.refusals = refusals;
    }

    /// @throws IllegalArgumentException when the files cannot be used
    static Reloaded<SslContext> context(TlsSettings settings) {
        return Reloaded.of(settings.files(), () -> read(settings, ApplicationProtocolConfig.DISABLED));
    }

    /// As [#context], and selects HTTP/2 by ALPN.
    static Reloaded<SslContext> http2Context(TlsSettings settings) {
        ApplicationProtocolConfig alpn = new ApplicationProtocolConfig(
                ApplicationProtocolConfig.Protocol.ALPN,
                ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
                ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
                ApplicationProtocolNames.HTTP_2);
        return Reloaded.of(settings.files(), () -> read(settings, alpn));
    }

    private static SslContext read(TlsSettings settings, ApplicationProtocolConfig alpn) {
        try {
            X509Certificate[] chain = PemFiles.certificates(settings.certificate());
            SslContextBuilder builder = SslContextBuilder.forServer(PemFiles.keyOf(chain[0], settings.key()), chain)
                    .sslProvider(SslProvider.JDK)
                    .protocols("TLSv1.2", "TLSv1.3")
                    .applicationProtocolConfig(alpn)
                    .clientAuth(settings.verify() ? ClientAuth.REQUIRE : ClientAuth.NONE);
            settings.authorities().ifPresent(file -> builder.trustManager(PemFiles.certificates(file)));
            return builder.build();
        } catch (SSLException e) {
            throw new IllegalArgumentException(
                    "Failed to set up TLS with certificate " + settings.certificate() + " and key " + settings.key()
                            + ": " + e.getMessage(),
                    e);
        }
    }

    static SslHandler handler(SslContext context, TlsSettings settings, Channel channel) {
        SslHandler handler = context.newHandler(channel.alloc(), settings.handshakes());
        handler.setHandshakeTimeoutMillis(settings.timeout().toMillis());
        return handler;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        if (context.channel().isActive()) {
            start(context);
        }
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        start(context);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object read) {
        ByteBuf bytes = (ByteBuf) read;
        if (!bytes.isReadable()) {
            bytes.release();
            return;
        }
        stopTimer();
        Preamble preamble = Preamble.of(bytes);
        if (preamble == Preamble.TLS_HELLO) {
            SslHandler tls = handler(this.context, settings, context.channel());
            context.pipeline().addAfter(context.name(), TLS, tls);
            refusals.onTlsHello(context.channel(), tls);
            if (!greeted) {
                greeted = true;
                tls.handshakeFuture().addListener(done -> {
                    if (done.isSuccess()) {
                        addSession(context.channel());
                    }
                });
            }
        } else if (settings.optional()) {
            greet(context);
        } else {
            bytes.release();
            refusals.onPlainText(context.channel(), preamble);
            context.channel()
                    .writeAndFlush(Unpooled.wrappedBuffer(ServerOpEncoder.error("Secure Connection - TLS Required")))
                    .addListener(ChannelFutureListener.CLOSE);
            return;
        }
        context.fireChannelRead(bytes);
        context.pipeline().remove(this);
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        stopTimer();
        context.fireChannelInactive();
    }

    private void start(ChannelHandlerContext context) {
        if (timer != null) {
            return;
        }
        if (settings.helloWithin().isZero()) {
            arm(context, settings.timeout(), () -> context.close());
            greet(context);
        } else {
            arm(context, settings.helloWithin(), () -> {
                arm(context, settings.timeout(), () -> context.close());
                greet(context);
            });
        }
    }

    private void greet(ChannelHandlerContext context) {
        if (!greeted) {
            greeted = true;
            addSession(context.channel());
        }
    }

    private void addSession(Channel channel) {
        channel.pipeline().addLast(SessionHandler.NAME, session.get());
    }

    private void arm(ChannelHandlerContext context, Duration within, Runnable action) {
        timer = context.executor().schedule(action, within.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void stopTimer() {
        Future<?> running = timer;
        if (running != null) {
            running.cancel(false);
        }
    }
}
