package dev.stationmaster.desktop.e2e;

import static dev.stationmaster.desktop.e2e.NetworkHosts.ADMIN;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.stationmaster.testing.LongRunOnly;
import dev.stationmaster.testing.StartsProcesses;
import java.nio.file.Path;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

/// `--local-login` on a cluster that listens on all addresses of its machine.
@NeedsPosix
@StartsProcesses
@LongRunOnly
class LocalLoginTest {
    private static final String OTHER = "host1.example";
    private static final String LOOPBACK = "127.0.0.1";
    private static final HexFormat HEX = HexFormat.of();

    /// The protocol header and `connection.start-ok`.
    private static final String AMQP_GUEST = "414d515000000901" + "01000000000024000a000b00000000" + "05" + hex("PLAIN")
            + "0000000c" + hex("\0guest\0guest") + "05" + hex("en_US") + "ce";

    private static final String AMQP_TUNE = "000a001e";
    private static final String NATS_ANONYMOUS = hex("CONNECT {}\r\nPING\r\n");

    @Test
    void admitsNeitherAnotherMachineNorAForeignWebPage() throws Exception {
        assumeTrue(NetworkHosts.isSupported(), "network namespaces need root and iproute2");
        Path root = Product.newData("local-login");
        try (NetworkHosts network = new NetworkHosts(root)) {
            network.create(1);
            String data = " --data " + root.resolve("data");
            network.run(
                    ADMIN,
                    "stationmaster up --detach --nodes 1 --host 0.0.0.0 --local-login --password long-enough" + data);
            try {
                assertThat(exchange(network, ADMIN, LOOPBACK, 6666, NATS_ANONYMOUS, "PONG"))
                        .contains(hex("PONG"));
                assertThat(exchange(network, ADMIN, LOOPBACK, 5672, AMQP_GUEST, ""))
                        .contains(AMQP_TUNE);

                assertThat(exchange(network, OTHER, ADMIN, 6666, NATS_ANONYMOUS, "PONG"))
                        .contains(hex("Authorization Violation"))
                        .doesNotContain(hex("PONG"));
                assertThat(exchange(network, OTHER, ADMIN, 5672, AMQP_GUEST, ""))
                        .contains(hex("PLAIN"))
                        .doesNotContain(AMQP_TUNE);
                assertThat(exchange(network, ADMIN, LOOPBACK, 7770, upgrade("https://foreign.example"), "HTTP"))
                        .startsWith(hex("HTTP/1.1 403"));
                assertThat(exchange(network, ADMIN, LOOPBACK, 7770, upgrade("http://localhost:3000"), "HTTP"))
                        .startsWith(hex("HTTP/1.1 101"));
            } finally {
                network.run(ADMIN, "stationmaster down" + data);
            }
        }
        Product.deleteExceptLogs(root);
    }

    private static String upgrade(String origin) {
        return hex("GET / HTTP/1.1\r\nHost: 127.0.0.1:7770\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n"
                + "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\nSec-WebSocket-Version: 13\r\nOrigin: " + origin
                + "\r\n\r\n");
    }

    /// Returns the response in hex, until the broker closes the connection or a line contains `last`.
    ///
    /// @param last `""` to wait for the close, which comes with the broker's login timeout at the latest
    private static String exchange(
            NetworkHosts network, String from, String host, int port, String request, String last) {
        String script = "exec 3<>/dev/tcp/%s/%d; printf '%s' >&3; %s <&3 | od -An -v -tx1"
                .formatted(
                        host,
                        port,
                        request.replaceAll("..", "\\\\x$0"),
                        last.isEmpty() ? "cat" : "sed /" + last + "/q");
        return network.run(from, script).out().replaceAll("\\s", "");
    }

    private static String hex(String text) {
        return HEX.formatHex(text.getBytes(US_ASCII));
    }
}
