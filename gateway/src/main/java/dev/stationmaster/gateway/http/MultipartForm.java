package dev.stationmaster.gateway.http;

import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.multipart.DefaultHttpDataFactory;
import io.netty.handler.codec.http.multipart.FileUpload;
import io.netty.handler.codec.http.multipart.HttpData;
import io.netty.handler.codec.http.multipart.HttpPostMultipartRequestDecoder;
import io.netty.handler.codec.http.multipart.InterfaceHttpData;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Decodes `multipart/form-data` request bodies, in memory.
public final class MultipartForm {
    /// The decoder allocates from the allocator of the request and never releases a part that the body ends in.
    /// Unpooled heap buffers are garbage-collected, so they need no leak detection.
    private static final ByteBufAllocator HEAP =
            new UnpooledByteBufAllocator(/* preferDirect= */ false, /* disableLeakDetector= */ true);

    public record Upload(String filename, byte[] content) {}

    private interface PartsReader<T> {
        Optional<T> read(List<InterfaceHttpData> parts) throws IOException;
    }

    private MultipartForm() {}

    /// The text of each part by its name; of parts with the same name, the last. Empty for a malformed body.
    public static Optional<Map<String, String>> decode(String contentType, byte[] body) {
        return decode(contentType, body, parts -> {
            Map<String, String> texts = new LinkedHashMap<>();
            for (InterfaceHttpData part : parts) {
                if (part instanceof HttpData data) {
                    texts.put(data.getName(), data.getString(StandardCharsets.UTF_8));
                }
            }
            return Optional.of(texts);
        });
    }

    /// The first file in the part of this name. Empty if there is none, and for a malformed body.
    public static Optional<Upload> file(String contentType, byte[] body, String name) {
        return decode(contentType, body, parts -> {
            for (InterfaceHttpData part : parts) {
                if (part instanceof FileUpload file && file.getName().equals(name)) {
                    return Optional.of(new Upload(file.getFilename(), file.get()));
                }
            }
            return Optional.empty();
        });
    }

    private static <T> Optional<T> decode(String contentType, byte[] body, PartsReader<T> reader) {
        FullHttpRequest request = new DefaultFullHttpRequest(
                HttpVersion.HTTP_1_1,
                HttpMethod.POST,
                "/",
                HEAP.heapBuffer(body.length).writeBytes(body));
        try {
            request.headers().set(HttpHeaderNames.CONTENT_TYPE, contentType);
            return read(request, reader);
        } catch (IOException | RuntimeException _) {
            // Besides its own exceptions, the decoder throws several of the JDK's on malformed headers.
            return Optional.empty();
        } finally {
            request.release();
        }
    }

    private static <T> Optional<T> read(FullHttpRequest request, PartsReader<T> reader) throws IOException {
        HttpPostMultipartRequestDecoder decoder =
                new HttpPostMultipartRequestDecoder(new DefaultHttpDataFactory(false), request, StandardCharsets.UTF_8);
        try {
            return reader.read(decoder.getBodyHttpDatas());
        } finally {
            decoder.destroy();
        }
    }
}
