package dev.stationmaster.gateway.http;

import io.netty.buffer.Unpooled;
import io.netty.handler.codec.DateFormatter;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.util.AsciiString;
import java.util.Date;

/// Turns a [Response] into what the codec writes.
final class AnswerHead {
    private record Stamp(long second, AsciiString text) {}

    private static volatile Stamp latest = new Stamp(0, AsciiString.EMPTY_STRING);

    private AnswerHead() {}

    /// An answer with all of its body.
    ///
    /// @param isHead whether only the length of the body is told
    static FullHttpResponse whole(Response response, byte[] body, boolean staysOpen, boolean isHead) {
        FullHttpResponse answer = new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1,
                HttpResponseStatus.valueOf(response.status()),
                isHead ? Unpooled.EMPTY_BUFFER : Unpooled.wrappedBuffer(body));
        addHeaders(answer.headers(), response, staysOpen);
        if (response.status() != 204) {
            answer.headers().set(HttpHeaderNames.CONTENT_LENGTH, body.length);
        }
        return answer;
    }

    /// The head of an answer whose body follows.
    ///
    /// @param takesChunks false where only the end of the connection can tell the end of the body
    static HttpResponse begin(Response response, boolean staysOpen, boolean takesChunks) {
        HttpResponse answer =
                new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(response.status()));
        addHeaders(answer.headers(), response, staysOpen);
        if (response.body() instanceof Response.Body.Bytes(byte[] bytes)) {
            answer.headers().set(HttpHeaderNames.CONTENT_LENGTH, bytes.length);
        } else if (takesChunks) {
            answer.headers().set(HttpHeaderNames.TRANSFER_ENCODING, HttpHeaderValues.CHUNKED);
        }
        return answer;
    }

    private static void addHeaders(HttpHeaders headers, Response response, boolean staysOpen) {
        response.headers().forEach(header -> headers.add(header.getKey(), header.getValue()));
        if (!response.contentType().isEmpty()) {
            headers.set(HttpHeaderNames.CONTENT_TYPE, response.contentType());
        }
        if (response.contentType().startsWith("text/event-stream")) {
            // Otherwise nginx holds events back until its buffer is full.
            headers.set("X-Accel-Buffering", "no");
        }
        if (response.status() == 401) {
            // Required by RFC 9110. Browsers show no login prompt for this scheme.
            headers.set(HttpHeaderNames.WWW_AUTHENTICATE, "Bearer realm=\"Stationmaster\"");
        }
        headers.set(HttpHeaderNames.DATE, date());
        headers.set(HttpHeaderNames.CONNECTION, staysOpen ? HttpHeaderValues.KEEP_ALIVE : HttpHeaderValues.CLOSE);
    }

    @SuppressWarnings("JavaUtilDate") // Netty's formatter takes no other.
    private static AsciiString date() {
        long millis = System.currentTimeMillis();
        Stamp stamp = latest;
        if (stamp.second != millis / 1000) {
            stamp = new Stamp(millis / 1000, new AsciiString(DateFormatter.format(new Date(millis))));
            latest = stamp;
        }
        return stamp.text;
    }
}
