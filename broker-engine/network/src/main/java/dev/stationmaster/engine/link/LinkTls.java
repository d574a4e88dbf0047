package dev.stationmaster.engine.link;

import dev.stationmaster.engine.tls.PeerTls;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.ssl.SslHandler;
import java.security.GeneralSecurityException;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.TrustManager;

/// Mutual TLS on the link's connections, if the cluster uses it. The node number in a peer's first frame must be the
/// one in its certificate. Immutable.
final class LinkTls {
    static final LinkTls NONE = new LinkTls(Optional.empty());

    private static final int HANDSHAKE_SECONDS_MAX = 20;

    private final Optional<SSLContext> context;

    LinkTls(Optional<PeerTls> tls) {
        this.context = tls.map(LinkTls::context);
    }

    /// Adds the handlers around the one named `codec`.
    void secure(ChannelPipeline pipeline, boolean isOutgoing) {
        context.ifPresent(tls -> {
            SSLEngine engine = tls.createSSLEngine();
            engine.setUseClientMode(isOutgoing);
            engine.setNeedClientAuth(true);
            engine.setEnabledProtocols(new String[] {PeerTls.PROTOCOL});
            SslHandler handler = new SslHandler(engine);
            handler.setHandshakeTimeout(HANDSHAKE_SECONDS_MAX, TimeUnit.SECONDS);
            pipeline.addBefore("codec", "tls", handler).addAfter("codec", "identity", new IdentityCheck(handler));
        });
    }

    private static SSLContext context(PeerTls tls) {
        try {
            SSLContext context = SSLContext.getInstance(PeerTls.PROTOCOL);
            context.init(
                    new KeyManager[] {tls.keyManager()},
                    new TrustManager[] {tls.trustManager(engine -> OptionalInt.empty())},
                    null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(PeerTls.PROTOCOL + " is not available in this JDK", e);
        }
    }

    private static final class IdentityCheck extends ChannelInboundHandlerAdapter {
        private final SslHandler tls;

        IdentityCheck(SslHandler tls) {
            this.tls = tls;
        }

        /// The link's own timeouts begin after the handshake, which is slow in a JVM that has just started.
        @Override
        public void channelActive(ChannelHandlerContext context) {
            tls.handshakeFuture().addListener(handshake -> {
                if (handshake.isSuccess()) {
                    context.fireChannelActive();
                }
            });
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object frame) throws SSLPeerUnverifiedException {
            if (frame instanceof LinkFrame.Hello hello) {
                requireCertificateOf(hello.node());
            } else if (frame instanceof LinkFrame.Welcome welcome) {
                requireCertificateOf(welcome.node());
            }
            context.fireChannelRead(frame);
        }

        private void requireCertificateOf(int claimed) throws SSLPeerUnverifiedException {
            int certified = PeerTls.peerNode(tls.engine().getSession());
            if (certified != claimed) {
                throw new SSLPeerUnverifiedException(
                        "the peer claims to be node " + claimed + ", but its certificate is for node " + certified);
            }
        }
    }
}
