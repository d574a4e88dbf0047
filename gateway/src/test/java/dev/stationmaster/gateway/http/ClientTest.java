package dev.stationmaster.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.gateway.TrustedProxies;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ClientTest {
    private static final TrustedProxies PROXIES =
            TrustedProxies.of(List.of("10.8.0.0/13", "2001:db8:a::/48", "192.0.2.1"));

    /// @param headers separated by `&`
    private static Client client(String peer, String headers) {
        List<Map.Entry<String, String>> entries = Stream.of(headers.split(" & "))
                .map(line -> line.split(": ", 2))
                .map(parts -> Map.entry(parts[0], parts[1]))
                .toList();
        return Client.of(InetAddress.ofLiteral(peer), new Headers(entries), PROXIES);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            10.16.0.1     | X-Forwarded-For: 203.0.113.9                                 | 10.16.0.1
            192.0.2.2     | Forwarded: for=203.0.113.9                                   | 192.0.2.2
            10.15.255.1   | X-Forwarded-For: 203.0.113.9                                 | 203.0.113.9
            192.0.2.1     | X-Forwarded-For: 198.51.100.1, 203.0.113.9, 10.9.0.1         | 203.0.113.9
            192.0.2.1     | X-Forwarded-For: 198.51.100.1 & x-forwarded-for: 203.0.113.9 | 203.0.113.9
            192.0.2.1     | X-Forwarded-For: 203.0.113.9:51000                           | 203.0.113.9
            192.0.2.1     | X-Forwarded-For: 203.0.113.9, unknown                        | 192.0.2.1
            192.0.2.1     | X-Forwarded-For: localhost                                   | 192.0.2.1
            192.0.2.1     | Host: broker                                                 | 192.0.2.1
            2001:db8:a::1 | X-Forwarded-For: 2001:db8:b::7                               | 2001:db8:b::7
            192.0.2.1     | Forwarded: proto=https;For="[2001:db8:b::7]:4711"            | 2001:db8:b::7
            192.0.2.1     | Forwarded: for="198.51.100.1, for=203.0.113.9                | 203.0.113.9
            192.0.2.1     | Forwarded: for=203.0.113.9 & X-Forwarded-For: 203.0.113.9    | 203.0.113.9
            192.0.2.1     | Forwarded: for=198.51.100.1 & X-Forwarded-For: 203.0.113.9   | 192.0.2.1
            """)
    void theAddressIsTheLastHopThatIsNotATrustedProxy(String peer, String headers, String expected) {
        assertThat(client(peer, headers).address()).isEqualTo(InetAddress.ofLiteral(expected));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            192.0.2.1 | X-Forwarded-Proto: HTTPS & Host: MQ.example:443                           | https://mq.example
            192.0.2.1 | X-Forwarded-Proto: https & X-Forwarded-Host: mq.example:8443 & Host: node | https://mq.example:8443
            192.0.2.1 | Forwarded: for=_hidden;proto=https;host="mq.example" & Host: node         | https://mq.example
            192.0.2.1 | X-Forwarded-Proto: http & Host: mq.example                                |
            192.0.2.2 | X-Forwarded-Proto: https & Host: mq.example                               |
            """)
    void onlyATrustedProxyReportsTls(String peer, String headers, String expected) {
        assertThat(client(peer, headers).httpsOrigin().orElse(null)).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "nginx", "10.1", "010.0.0.1", "10.0.0.256", "10.0.0.0/33", "::1/129", "10.0.0.0/", "*"})
    void anInvalidProxyIsNamed(String entry) {
        assertThatThrownBy(() -> TrustedProxies.of(List.of(entry))).hasMessageContaining("'" + entry + "'");
    }
}
