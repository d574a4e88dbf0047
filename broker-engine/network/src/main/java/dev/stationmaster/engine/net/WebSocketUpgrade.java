package dev.stationmaster.engine.net;

import dev.stationmaster.engine.protocol.ServerInfo;
import dev.stationmaster.engine.session.Session;
import dev.stationmaster.engine.session.SessionServices;
import dev.stationmaster.engine.session.TransportRefusals;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.websocketx.WebSocketDecoderConfig;
import io.netty.handler.codec.http.websocketx.WebSocketServerHandshaker13;
import io.netty.util.NetUtil;
import io.netty.util.concurrent.Future;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The HTTP request that turns a connection into a WebSocket: checks it, answers, and puts the session behind it.
///
/// An MQTT subprotocol or the path `/mqtt` leads to the MQTT server; any other path but `/leafnode` to NATS. The only
/// extension is [WebSocketCompression].
/// A client that sends `Nats-No-Masking: true` may leave its frames unmasked. Who does not finish his request
/// in time is cut off.
final class WebSocketUpgrade extends SimpleChannelInboundHandler<FullHttpRequest> {
    private static final String AGGREGATOR = "aggregator";
    private static final String NO_MASKING = "Nats-No-Masking";
    private static final int REQUEST_BYTES_MAX = 8192;
    private static final List<String> MQTT_SUBPROTOCOLS = List.of("mqtt", "mqttv3.1");
    private static final String FRAMES = "frames";

    /// Allowed in a frame beside one payload: its control line, and what a client had buffered before it.
    private static final int FRAME_OVERHEAD_BYTES = 64 * 1024;

    /// For the TLS handshake before it too, if there is one.
    static final long REQUEST_SECONDS_MAX = 10;

    private final SessionServices services;
    private final Supplier<ServerInfo> info;
    private final WebPages webPages;
    private final WebSocketOptions options;
    private final Strangers strangers;
    private final Optional<Consumer<Channel>> mqtt;
    private @Nullable Future<?> deadline;

    private WebSocketUpgrade(
            SessionServices services,
            Supplier<ServerInfo> info,
            WebPages webPages,
            WebSocketOptions options,
            Strangers strangers,
            Optional<Consumer<Channel>> mqtt) {
        this.options = options;
        this.services = services;
        this.info = info;
        this.webPages = webPages;
        this.strangers = strangers;
        this.mqtt = mqtt;
    }

    /// @param strangers has the connections that are no WebSocket yet
    static void install(
            Channel channel,
            SessionServices services,
            Supplier<ServerInfo> info,
            WebPages webPages,
            WebSocketOptions options,
            Strangers strangers,
            Optional<Consumer<Channel>> mqtt) {
        HttpRequestLimits.addCodec(channel.pipeline())
                .addLast(AGGREGATOR, new HttpRequestLimits(REQUEST_BYTES_MAX))
                .addLast("upgrade", new WebSocketUpgrade(services, info, webPages, options, strangers, mqtt));
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        strangers.enter(context.channel());
        deadline = context.executor().schedule(() -> context.close(), REQUEST_SECONDS_MAX, TimeUnit.SECONDS);
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        strangers.leave(context.channel());
        Future<?> running = deadline;
        if (running != null) {
            running.cancel(false);
        }
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, FullHttpRequest request) {
        if (!context.channel().isActive()) {
            // Half a request is handed over when its connection ends.
            return;
        }
        if (request.decoderResult().isFailure()) {
            refuse(context, HttpRequestLimits.rejection(request.decoderResult().cause()));
            return;
        }
        HttpResponseStatus refusal = refusal(request);
        if (refusal.code() != HttpResponseStatus.OK.code()) {
            if (refusal.equals(HttpResponseStatus.FORBIDDEN)) {
                new TransportRefusals(services, "websocket")
                        .onOriginRefused(context.channel(), headerOf(request, "Origin"));
            }
            refuse(context, new HttpRequestLimits.Rejection(refusal.code(), refusal.reasonPhrase()));
            return;
        }
        boolean unmasked = "true".equals(request.headers().get(NO_MASKING));
        boolean compressed = options.compression() && WebSocketCompression.isOffered(request.headers());
        WebSocketDecoderConfig config = WebSocketDecoderConfig.newBuilder()
                .expectMaskedFrames(!unmasked)
                .allowMaskMismatch(unmasked)
                .allowExtensions(compressed)
                .maxFramePayloadLength(frameBytesMax())
                .closeOnProtocolViolation(true)
                .withUTF8Validator(false)
                .build();
        HttpHeaders extra = request.headers().copy().clear();
        if (unmasked) {
            extra.set(NO_MASKING, "true");
        }
        if (compressed) {
            extra.set(HttpHeaderNames.SEC_WEBSOCKET_EXTENSIONS, WebSocketCompression.RESPONSE);
        }
        Channel channel = context.channel();
        boolean browser =
                headerOf(request, HttpHeaderNames.USER_AGENT.toString()).startsWith("Mozilla/");
        String address = clientAddress(request);
        channel.pipeline().remove(AGGREGATOR);
        boolean isMqtt = isMqtt(request);
        new WebSocketServerHandshaker13("/", isMqtt ? String.join(",", MQTT_SUBPROTOCOLS) : null, config)
                .handshake(channel, request, extra, channel.newPromise())
                .addListener(done -> {
                    if (done.isSuccess()) {
                        startSession(channel, browser, compressed, address, isMqtt);
                    }
                });
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof HttpRequestLimits.Rejection rejection) {
            refuse(context, rejection);
        } else {
            context.fireUserEventTriggered(event);
        }
    }

    private int frameBytesMax() {
        return services.limits().payloadBytesMax() + FRAME_OVERHEAD_BYTES;
    }

    private void startSession(Channel channel, boolean browser, boolean compressed, String address, boolean isMqtt) {
        channel.pipeline().replace(this, FRAMES, new WebSocketFrames(browser && !compressed));
        if (compressed) {
            WebSocketCompression.install(channel.pipeline(), FRAMES, frameBytesMax());
        }
        if (isMqtt) {
            LoginDeadline.start(channel, strangers);
            mqtt.orElseThrow().accept(channel);
            return;
        }
        WebSocketTransport transport = new WebSocketTransport(channel, info, address);
        channel.pipeline().addLast(SessionHandler.NAME, new SessionHandler(new Session(services, transport)));
    }

    /// The checks in their order; OK when all pass.
    private HttpResponseStatus refusal(FullHttpRequest request) {
        String path = request.uri().split("\\?", 2)[0];
        if (!request.method().equals(HttpMethod.GET)) {
            return HttpResponseStatus.METHOD_NOT_ALLOWED;
        }
        if (path.endsWith("/leafnode") || (isMqtt(request) && mqtt.isEmpty())) {
            return HttpResponseStatus.NOT_FOUND;
        }
        boolean complete = !headerOf(request, "Host").isEmpty()
                && hasToken(request, "Upgrade", "websocket")
                && hasToken(request, "Connection", "upgrade")
                && !headerOf(request, "Sec-WebSocket-Key").isEmpty()
                && hasToken(request, "Sec-WebSocket-Version", "13");
        if (!complete) {
            return HttpResponseStatus.BAD_REQUEST;
        }
        // Older browsers have a header of their own for it.
        String page = headerOf(request, "Origin").isEmpty()
                ? headerOf(request, "Sec-WebSocket-Origin")
                : headerOf(request, "Origin");
        return webPages.allows(page, headerOf(request, "Host")) ? HttpResponseStatus.OK : HttpResponseStatus.FORBIDDEN;
    }

    private static boolean isMqtt(FullHttpRequest request) {
        return request.uri().split("\\?", 2)[0].endsWith("/mqtt")
                || MQTT_SUBPROTOCOLS.stream().anyMatch(name -> hasToken(request, "Sec-WebSocket-Protocol", name));
    }

    private static boolean hasToken(FullHttpRequest request, String header, String token) {
        return request.headers().containsValue(header, token, true);
    }

    private static String headerOf(FullHttpRequest request, String name) {
        String value = request.headers().get(name);
        return value == null ? "" : value;
    }

    private static String clientAddress(FullHttpRequest request) {
        List<String> forwarded = List.of(headerOf(request, "X-Forwarded-For").split(","));
        String first = forwarded.isEmpty() ? "" : forwarded.getFirst().strip();
        return NetUtil.isValidIpV4Address(first) || NetUtil.isValidIpV6Address(first) ? first : "";
    }

    private static void refuse(ChannelHandlerContext context, HttpRequestLimits.Rejection rejection) {
        FullHttpResponse response = new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1,
                HttpResponseStatus.valueOf(rejection.status()),
                Unpooled.copiedBuffer(rejection.text() + "\n", StandardCharsets.UTF_8));
        response.headers()
                .set(HttpHeaderNames.CONTENT_TYPE, "text/plain; charset=utf-8")
                .set("Sec-Websocket-Version", "13")
                .set(HttpHeaderNames.CONTENT_LENGTH, response.content().readableBytes())
                .set(HttpHeaderNames.CONNECTION, "close");
        if (response.status().equals(HttpResponseStatus.METHOD_NOT_ALLOWED)) {
            response.headers().set(HttpHeaderNames.ALLOW, "GET");
        }
        context.writeAndFlush(response).addListener(ChannelFutureListener.CLOSE);
    }
}
