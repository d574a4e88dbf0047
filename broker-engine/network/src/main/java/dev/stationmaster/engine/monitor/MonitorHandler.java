package dev.stationmaster.engine.monitor;

import dev.stationmaster.engine.monitor.MonitorPages.Reply;
import dev.stationmaster.engine.net.HttpRequestLimits;
import dev.stationmaster.engine.net.Strangers;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Answers one HTTP connection: one request at a time, each on a virtual thread.
final class MonitorHandler extends SimpleChannelInboundHandler<FullHttpRequest> {
    private static final Logger LOG = LoggerFactory.getLogger(MonitorHandler.class);
    /// nats-server ignores the method, and load balancers probe with all of these.
    private static final List<String> METHODS = List.of("GET", "HEAD", "OPTIONS", "POST");

    private final MonitorPages pages;
    private final Semaphore working;
    private final Strangers strangers;
    private final RequestTimeout timeout;

    /// @param working bounds the requests in work, of all connections together
    /// @param strangers has the connections without a request in work
    MonitorHandler(MonitorPages pages, Semaphore working, Strangers strangers, RequestTimeout timeout) {
        this.timeout = timeout;
        this.pages = pages;
        this.working = working;
        this.strangers = strangers;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        strangers.enter(context.channel());
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        strangers.leave(context.channel());
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, FullHttpRequest request) {
        if (!context.channel().isActive()) {
            // Half a request is handed over when its connection ends.
            return;
        }
        timeout.onRequestComplete();
        boolean keepAlive = HttpUtil.isKeepAlive(request);
        boolean head = request.method().equals(HttpMethod.HEAD);
        if (request.decoderResult().isFailure()) {
            reject(context, HttpRequestLimits.rejection(request.decoderResult().cause()));
            return;
        }
        if (!METHODS.contains(request.method().name())) {
            write(context, Reply.text(405, "method not allowed\n"), head, false);
            return;
        }
        QueryStringDecoder asked = new QueryStringDecoder(request.uri());
        Map<String, String> parameters = new LinkedHashMap<>();
        String path;
        try {
            path = asked.path();
            asked.parameters().forEach((name, values) -> parameters.put(name, values.getFirst()));
        } catch (IllegalArgumentException _) {
            write(
                    context,
                    Reply.text(400, "a percent sign in the URL must be followed by two hex digits\n"),
                    head,
                    false);
            return;
        }
        if (!working.tryAcquire()) {
            write(context, Reply.text(503, "Too many concurrent requests; try again later\n"), head, false);
            return;
        }
        strangers.leave(context.channel());
        context.channel().config().setAutoRead(false);
        Thread.ofVirtual().name("monitor").start(() -> {
            try {
                write(context, pages.reply(path, parameters), head, keepAlive);
            } catch (RuntimeException e) {
                LOG.error("Failed to handle monitoring request {}", asked.rawPath(), e);
                write(context, Reply.text(500, "Internal error; see the node log\n"), head, false);
            } finally {
                working.release();
            }
        });
    }

    private void reject(ChannelHandlerContext context, HttpRequestLimits.Rejection rejection) {
        write(context, Reply.text(rejection.status(), rejection.text() + "\n"), false, false);
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof HttpRequestLimits.Rejection rejection) {
            reject(context, rejection);
        } else {
            context.fireUserEventTriggered(event);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        LOG.debug("Monitoring connection closed: {}", cause.getMessage());
        context.close();
    }

    private void write(ChannelHandlerContext context, Reply reply, boolean head, boolean keepAlive) {
        FullHttpResponse response = new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1,
                HttpResponseStatus.valueOf(reply.status()),
                head ? Unpooled.EMPTY_BUFFER : Unpooled.wrappedBuffer(reply.body()));
        response.headers()
                .set(HttpHeaderNames.CONTENT_TYPE, reply.contentType())
                .set(HttpHeaderNames.ACCESS_CONTROL_ALLOW_ORIGIN, "*")
                .set(HttpHeaderNames.CONTENT_LENGTH, reply.body().length)
                .set(HttpHeaderNames.CONNECTION, keepAlive ? "keep-alive" : "close");
        if (reply.status() == 405) {
            response.headers().set(HttpHeaderNames.ALLOW, String.join(", ", METHODS));
        }
        context.writeAndFlush(response).addListener(written -> {
            if (keepAlive && written.isSuccess() && !context.isRemoved()) {
                strangers.enter(context.channel());
                context.channel().config().setAutoRead(true);
            } else {
                context.close();
            }
        });
    }
}
