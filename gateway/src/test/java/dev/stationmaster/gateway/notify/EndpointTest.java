package dev.stationmaster.gateway.notify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.gateway.contract.NotificationRequest;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EndpointTest {
    private static final URI URL = URI.create("https://pager.example/in");

    @Test
    void userAndPasswordOfTheUrlBecomeBasicAuthenticationAndAreNotShown() {
        Endpoint endpoint =
                new Endpoint(URI.create("https://bob:p%40ss+w%C3%B6rd@pager.example:8443/in?a=1"), Map.of());
        String encoded = Base64.getEncoder().encodeToString("bob:p@ss+wörd".getBytes(StandardCharsets.UTF_8));
        assertThat(endpoint.requestHeaders()).isEqualTo(Map.of("Authorization", "Basic " + encoded));
        assertThat(endpoint.requestUrl()).hasToString("https://pager.example:8443/in?a=1");
        assertThat(endpoint).hasToString("https://pager.example:8443/…");
        assertThat(endpoint.redact("got " + encoded + " = bob, p@ss+wörd")).isEqualTo("got … = …, …");
    }

    @Test
    void headersDoNotFollowTheUrlToAnotherServer() {
        Endpoint endpoint = new Endpoint(URL, Map.of("Authorization", "Token 1"));
        assertThat(endpoint.headersFor(URI.create("https://PAGER.example/other")))
                .hasSize(1);
        assertThat(endpoint.headersFor(URI.create("https://other.example/in"))).isEmpty();
        assertThat(endpoint.headersFor(URI.create("http://pager.example/in"))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "Bearer s3cret, x, Invalid header name",
        "host, s3cret, reserved",
        "X-Key, s3cret€, printable ASCII",
        "X-Key, 's3cret\r\nX: y', printable ASCII"
    })
    void anInvalidHeaderIsRejectedWithoutItsValue(String name, String value, String message) {
        assertThatThrownBy(() -> new Endpoint(URL, Map.of(name, value)))
                .hasMessageContaining(message)
                .hasMessageNotContaining("s3cret");
    }

    @Test
    void limitsAreNamed() {
        Map<String, String> many = IntStream.range(0, 11).boxed().collect(Collectors.toMap(i -> "X-" + i, _ -> "v"));
        assertThatThrownBy(() -> new Endpoint(URL, many)).hasMessage("11 headers exceed the limit of 10");
        assertThatThrownBy(() -> new Endpoint(URL, Map.of("X-Key", "v".repeat(4_097))))
                .hasMessageContainingAll("4097", "4096");
    }

    @Test
    void aTypedHeaderIsSplitAtItsFirstColon() {
        assertThat(NotificationRequest.parseHeaders(List.of("X-Key:  a:b "))).isEqualTo(Map.of("X-Key", "a:b"));
        assertThatThrownBy(() -> NotificationRequest.parseHeaders(List.of("Bearer s3cret")))
                .hasMessageNotContaining("s3cret");
    }
}
