package dev.stationmaster.engine.net;

import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.websocketx.extensions.WebSocketExtensionData;
import io.netty.handler.codec.http.websocketx.extensions.WebSocketExtensionFilter;
import io.netty.handler.codec.http.websocketx.extensions.WebSocketExtensionFilterProvider;
import io.netty.handler.codec.http.websocketx.extensions.WebSocketExtensionUtil;
import io.netty.handler.codec.http.websocketx.extensions.WebSocketServerExtension;
import io.netty.handler.codec.http.websocketx.extensions.compression.PerMessageDeflateServerExtensionHandshaker;
import java.util.Arrays;
import java.util.Set;
import java.util.zip.Deflater;

/// The `permessage-deflate` extension (RFC 7692) of one connection. Neither side keeps its context between messages, so
/// an idle connection holds no zlib buffers.
final class WebSocketCompression {
    static final String RESPONSE = "permessage-deflate; server_no_context_takeover; client_no_context_takeover";

    private static final String NAME = "permessage-deflate";
    private static final int WINDOW_BITS = PerMessageDeflateServerExtensionHandshaker.MAX_WINDOW_SIZE;
    private static final int UNCOMPRESSED_BYTES_MAX = 64;
    private static final WebSocketExtensionData AGREED =
            WebSocketExtensionUtil.extractExtensions(RESPONSE).getFirst();

    /// `server_max_window_bits` is missing because the JDK's deflater has a fixed window.
    private static final Set<String> ACCEPTED_PARAMETERS =
            Set.of("server_no_context_takeover", "client_no_context_takeover", "client_max_window_bits");

    private static final WebSocketExtensionFilterProvider SKIP_SMALL_MESSAGES = new WebSocketExtensionFilterProvider() {
        @Override
        public WebSocketExtensionFilter encoderFilter() {
            return frame -> frame.content().readableBytes() <= UNCOMPRESSED_BYTES_MAX;
        }

        @Override
        public WebSocketExtensionFilter decoderFilter() {
            return WebSocketExtensionFilter.NEVER_SKIP;
        }
    };

    private WebSocketCompression() {}

    /// Whether the request offers the extension with acceptable parameters.
    static boolean isOffered(HttpHeaders request) {
        return request.getAll(HttpHeaderNames.SEC_WEBSOCKET_EXTENSIONS).stream()
                // Netty's parser fails on an offer that consists of separators.
                .flatMap(header -> Arrays.stream(header.split(",")))
                .filter(offer -> offer.strip().startsWith(NAME))
                .flatMap(offer -> WebSocketExtensionUtil.extractExtensions(offer).stream())
                .anyMatch(offer -> offer.name().equals(NAME)
                        && ACCEPTED_PARAMETERS.containsAll(offer.parameters().keySet()));
    }

    /// @param before name of the handler that exchanges uncompressed frames
    /// @param inflatedBytesMax limit of one frame after decompression
    static void install(ChannelPipeline pipeline, String before, int inflatedBytesMax) {
        WebSocketServerExtension extension = new PerMessageDeflateServerExtensionHandshaker(
                        Deflater.BEST_SPEED,
                        false,
                        WINDOW_BITS,
                        true,
                        true,
                        WINDOW_BITS,
                        PerMessageDeflateServerExtensionHandshaker.DEFAULT_MEM_LEVEL,
                        SKIP_SMALL_MESSAGES,
                        inflatedBytesMax)
                .handshakeExtension(AGREED);
        pipeline.addBefore(before, "deflate", extension.newExtensionEncoder())
                .addBefore(before, "inflate", extension.newExtensionDecoder());
    }
}
