package dev.stationmaster.engine.net.http;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpObject;
import java.util.List;
import org.junit.jupiter.api.Test;

class RequestHeadMeterTest {
    private static final String POST = "POST / HTTP/1.1\r\nContent-Length: 500\r\n\r\n" + "b".repeat(500);

    @Test
    void statesTheSizeOfALongRequestLine() {
        assertThat(errors("GET /" + "p".repeat(45), "p".repeat(1_200) + " HTTP/1.1\r\nHost: h\r\n\r\n"))
                .containsExactly("request line of at least 1,259 bytes exceeds the limit of 100 bytes");
    }

    @Test
    void statesTheSizeOfLongHeadersWithoutTheBodyOrEarlierRequests() {
        String head = "POST / HTTP/1.1\r\nContent-Length: 500\r\nX: " + "x".repeat(278) + "\r\n\r\n";
        assertThat(errors(POST, "\r\n" + head + "b".repeat(500)))
                .containsExactly("request headers of at least 300 bytes exceed the limit of 200 bytes");
    }

    @Test
    void aPipelinedRequestIsNeverSaidToBeWithinTheLimit() {
        assertThat(errors(POST + "GET /" + "p".repeat(300)))
                .containsExactly("request line of at least 101 bytes exceeds the limit of 100 bytes");
    }

    private static List<String> errors(String... reads) {
        EmbeddedChannel channel = new EmbeddedChannel();
        RequestHeadMeter.addCodec(
                channel.pipeline(),
                "http",
                new HttpDecoderConfig().setMaxInitialLineLength(100).setMaxHeaderSize(200));
        for (String read : reads) {
            channel.writeInbound(Unpooled.copiedBuffer(read, US_ASCII));
        }
        List<String> errors = channel.inboundMessages().stream()
                .map(message -> ((HttpObject) message).decoderResult())
                .filter(result -> result.isFailure())
                .map(result -> result.cause().getMessage())
                .toList();
        channel.finishAndReleaseAll();
        return errors;
    }
}
