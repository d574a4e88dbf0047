package dev.stationmaster.engine.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServerInfoTest {
    @ParameterizedTest
    @CsvSource({"127.0.0.1, 127.0.0.1", "::1, 127.0.0.1", "192.0.2.7, 192.0.2.7", "2001:db8::7, [2001:db8:0:0:0:0:0:7]"
    })
    void loopbackAddressesBecomeTheAddressThatTheClientUsed(String local, String expected) {
        ServerInfo info = new ServerInfo(
                "id",
                "name",
                "2",
                "0.0.0.0",
                6666,
                1024,
                true,
                false,
                false,
                false,
                true,
                "",
                "c",
                List.of("127.0.0.1:6676", "node-3:6666"),
                List.of("127.0.0.1:7780"),
                false);

        ServerInfo seen = info.seenAt(new InetSocketAddress(InetAddress.ofLiteral(local), 6666));

        assertThat(seen.connectUrls()).containsExactly(expected + ":6676", "node-3:6666");
        assertThat(seen.webSocketUrls()).containsExactly(expected + ":7780");
    }
}
