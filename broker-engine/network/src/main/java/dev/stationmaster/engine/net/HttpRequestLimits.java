package dev.stationmaster.engine.net;

import dev.stationmaster.engine.net.http.RequestHeadMeter;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Aggregates the HTTP requests of one connection, and describes those that exceed a size limit. An oversized body
/// reaches the next handler as a [Rejection] user event.
public final class HttpRequestLimits extends HttpObjectAggregator {
    private static final int LINE_BYTES_MAX = 4 * 1024;
    private static final int HEADER_BYTES_MAX = 8 * 1024;

    /// The response to send before closing the connection.
    public record Rejection(int status, String text) {}

    public HttpRequestLimits(int bodyBytesMax) {
        super(bodyBytesMax);
    }

    public static ChannelPipeline addCodec(ChannelPipeline pipeline) {
        return RequestHeadMeter.addCodec(
                pipeline,
                "http",
                new HttpDecoderConfig().setMaxInitialLineLength(LINE_BYTES_MAX).setMaxHeaderSize(HEADER_BYTES_MAX));
    }

    /// @param cause why the codec could not decode a request
    public static Rejection rejection(Throwable cause) {
        return switch (cause) {
            case TooLongHttpLineException _ -> new Rejection(414, String.valueOf(cause.getMessage()));
            case TooLongHttpHeaderException _ -> new Rejection(431, String.valueOf(cause.getMessage()));
            default -> new Rejection(400, "malformed HTTP request");
        };
    }

    /// Leaves an oversized body to [#handleOversizedMessage], because Netty's own 413 has no text.
    @Override
    protected @Nullable Object newContinueResponse(HttpMessage start, int bytesMax, ChannelPipeline pipeline) {
        return isContentLengthInvalid(start, bytesMax) ? null : super.newContinueResponse(start, bytesMax, pipeline);
    }

    @Override
    protected void handleOversizedMessage(ChannelHandlerContext context, HttpMessage oversized) {
        long bytes = HttpUtil.getContentLength(oversized, -1L);
        String size = bytes < 0
                ? String.format(Locale.ROOT, " of at least %,d bytes", maxContentLength() + 1L)
                : String.format(Locale.ROOT, " of %,d bytes", bytes);
        String text =
                String.format(Locale.ROOT, "request body%s exceeds the limit of %,d bytes", size, maxContentLength());
        context.fireUserEventTriggered(new Rejection(413, text));
    }
}
