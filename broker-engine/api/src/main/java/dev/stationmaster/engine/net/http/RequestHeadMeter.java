package dev.stationmaster.engine.net.http;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.DecoderResult;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import java.util.Locale;

/// Measures the request line and the headers on one HTTP connection, so that the error for an oversized one states its
/// size as well as the limit. The size is a lower bound, because the decoder rejects a request without reading the
/// rest.
public final class RequestHeadMeter {
    private enum Part {
        REQUEST_LINE,
        HEADERS,
        BODY
    }

    private final HttpDecoderConfig limits;
    private Part part = Part.REQUEST_LINE;
    private int requestLineBytes;
    private int headerBytes;
    private boolean isLineEmpty = true;

    private RequestHeadMeter(HttpDecoderConfig limits) {
        this.limits = limits;
    }

    /// Adds an HTTP server codec to the pipeline. The message of its [TooLongHttpLineException] for a request line, and
    /// of its [TooLongHttpHeaderException], can be shown to the client.
    public static ChannelPipeline addCodec(ChannelPipeline pipeline, String name, HttpDecoderConfig limits) {
        RequestHeadMeter meter = new RequestHeadMeter(limits);
        return pipeline.addLast(meter.new BeforeCodec())
                .addLast(name, new HttpServerCodec(limits))
                .addLast(meter.new AfterCodec());
    }

    /// Counts like the decoder, without line terminators. Returns false at the end of the headers.
    private boolean count(byte value) {
        if (value == '\n') {
            if (part == Part.HEADERS && isLineEmpty) {
                part = Part.BODY;
            } else if (!isLineEmpty) {
                part = Part.HEADERS;
            }
            isLineEmpty = true;
        } else if (value != '\r') {
            isLineEmpty = false;
            if (part == Part.REQUEST_LINE) {
                requestLineBytes++;
            } else {
                headerBytes++;
            }
        }
        return part != Part.BODY;
    }

    private void describeFailure(HttpObject message) {
        Throwable cause = message.decoderResult().cause();
        if (cause instanceof TooLongHttpHeaderException) {
            String text = exceeds("request headers of %s exceed", headerBytes, limits.getMaxHeaderSize());
            message.setDecoderResult(DecoderResult.failure(new TooLongHttpHeaderException(text, cause)));
        } else if (cause instanceof TooLongHttpLineException && message instanceof HttpRequest) {
            String text = exceeds("request line of %s exceeds", requestLineBytes, limits.getMaxInitialLineLength());
            message.setDecoderResult(DecoderResult.failure(new TooLongHttpLineException(text, cause)));
        }
    }

    /// `counted` is too low for trailers, and for a pipelined request that began in the buffer of the previous one.
    private static String exceeds(String subject, int counted, int limit) {
        String size = String.format(Locale.ROOT, "at least %,d bytes", Math.max(counted, limit + 1));
        return subject.formatted(size) + String.format(Locale.ROOT, " the limit of %,d bytes", limit);
    }

    private final class BeforeCodec extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            if (part != Part.BODY && message instanceof ByteBuf bytes) {
                bytes.forEachByte(RequestHeadMeter.this::count);
            }
            context.fireChannelRead(message);
        }
    }

    private final class AfterCodec extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            if (message instanceof HttpObject decoded && decoded.decoderResult().isFailure()) {
                describeFailure(decoded);
            } else if (message instanceof LastHttpContent) {
                part = Part.REQUEST_LINE;
                requestLineBytes = 0;
                headerBytes = 0;
                isLineEmpty = true;
            }
            context.fireChannelRead(message);
        }
    }
}
