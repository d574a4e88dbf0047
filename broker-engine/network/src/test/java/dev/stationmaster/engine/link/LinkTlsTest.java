package dev.stationmaster.engine.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.contract.TlsFiles;
import dev.stationmaster.engine.message.ClientIdentity;
import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.tls.TestAuthority;
import dev.stationmaster.engine.tls.TlsNodes;
import dev.stationmaster.testing.IntegrationTest;
import dev.stationmaster.testing.TestPorts;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@IntegrationTest
class LinkTlsTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final List<Integer> ports = TestPorts.next(3);
    private final List<LinkedNode> nodes = new ArrayList<>();

    @TempDir
    Path folder;

    private TestAuthority ca;

    @BeforeEach
    void createAuthority() throws Exception {
        ca = new TestAuthority(folder.resolve("own"));
    }

    @AfterEach
    void close() {
        nodes.forEach(node -> node.links.close());
    }

    @Test
    void messagesCrossALinkWithTls() throws Exception {
        LinkedNode one = start(1);
        LinkedNode two = start(2);
        CompletableFuture<Message> received = new CompletableFuture<>();
        two.board.subscribe("a", "", (subscription, message) -> received.complete(message));
        await().atMost(TIMEOUT).until(() -> one.isUp() && one.board.hasInterest("a"));

        one.board.publish(new Message("a", "", new byte[0], new byte[100_000]), ClientIdentity.ofNode(1));

        assertThat(received.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS).payload())
                .hasSize(100_000);
    }

    @Test
    void theClusterSecretIsNotEnoughWithoutTheCertificateOfTheClaimedNode() throws Exception {
        start(1);
        TlsFiles foreign = new TestAuthority(folder.resolve("foreign")).node(2);

        assertThat(connectAsNodeTwo(ca.node(2))).containsInstanceOf(LinkFrame.Welcome.class);
        assertThat(connectAsNodeTwo(new TlsFiles("", "", ca.ca()))).isEmpty();
        assertThat(connectAsNodeTwo(new TlsFiles(foreign.certificate(), foreign.key(), "")))
                .isEmpty();
        assertThat(connectAsNodeTwo(ca.client())).isEmpty();
        assertThat(connectAsNodeTwo(ca.expiredNode(2))).isEmpty();
        assertThat(connectAsNodeTwo(ca.node(3))).isEmpty();
    }

    private LinkedNode start(int number) throws Exception {
        List<NodeConfig.Member> members = IntStream.rangeClosed(1, 3)
                .mapToObj(node -> new NodeConfig.Member(node, "d" + node, "127.0.0.1", 0, 0, ports.get(node - 1)))
                .toList();
        LinkedNode node = new LinkedNode(
                number, "secret", ports.get(number - 1), members, Heartbeat.EVERY, TlsNodes.network(ca.node(number)));
        nodes.add(node);
        node.links.start();
        return node;
    }

    /// The response to a correct proof of the secret; empty if node 1 closes the connection.
    private Optional<LinkFrame> connectAsNodeTwo(TlsFiles own) throws IOException {
        TlsFiles files = new TlsFiles(
                own.certificate(), own.key(), folder.resolve("own/node-1.pem").toString());
        EmbeddedChannel codec = new EmbeddedChannel(new LinkCodec());
        try (Socket socket = files.clientContext().getSocketFactory().createSocket("127.0.0.1", ports.getFirst())) {
            socket.setSoTimeout((int) TIMEOUT.toMillis());
            byte[] challenge = ((LinkFrame.Challenge) read(socket, codec)).nonce();
            byte[] nonce = LinkProof.nonce();
            byte[] proof = new LinkProof("test", "secret").ofDialler(2, LinkFrame.Lane.CORE, challenge, nonce);
            codec.writeOutbound(new LinkFrame.Hello("test", 2, LinkFrame.Lane.CORE, nonce, proof));
            for (ByteBuf bytes = codec.readOutbound(); bytes != null; bytes = codec.readOutbound()) {
                bytes.readBytes(socket.getOutputStream(), bytes.readableBytes()).release();
            }
            return Optional.of(read(socket, codec));
        } catch (SocketTimeoutException stillOpen) {
            throw stillOpen;
        } catch (IOException closed) {
            return Optional.empty();
        } finally {
            codec.finishAndReleaseAll();
        }
    }

    private static LinkFrame read(Socket socket, EmbeddedChannel codec) throws IOException {
        while (codec.inboundMessages().isEmpty()) {
            int next = socket.getInputStream().read();
            if (next < 0) {
                throw new IOException("closed");
            }
            codec.writeInbound(Unpooled.buffer(1).writeByte(next));
        }
        return codec.readInbound();
    }
}
