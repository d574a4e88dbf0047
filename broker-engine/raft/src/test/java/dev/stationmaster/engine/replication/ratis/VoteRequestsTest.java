package dev.stationmaster.engine.replication.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.ConnectException;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.junit.jupiter.api.Test;

class VoteRequestsTest {
    private Status failure;
    private long seconds;
    private int reconnects;

    private final VoteRequests requests = new VoteRequests(
            ElectionGate.proxy(RaftServerRpc.class, (_, method, _) -> {
                if (method.getName().equals("requestVote")) {
                    throw failure.asRuntimeException();
                }
                reconnects++;
                return null;
            }),
            () -> TimeUnit.SECONDS.toNanos(seconds));

    @Test
    void onlyAPeerThatStaysUnreachableGetsANewConnection() {
        failFor(10, Status.UNAVAILABLE.withDescription("isolated by a failure drill"));
        assertThat(reconnects).isZero();

        failFor(9, Status.UNAVAILABLE.withCause(new ConnectException()));
        assertThat(reconnects).isEqualTo(3);
    }

    private void failFor(int duration, Status status) {
        failure = status;
        RequestVoteRequestProto request = RequestVoteRequestProto.newBuilder()
                .setServerRequest(RaftRpcRequestProto.newBuilder()
                        .setReplyId(RaftPeerId.valueOf("n2-a").toByteString()))
                .build();
        for (long end = seconds + duration; seconds < end; seconds++) {
            assertThatThrownBy(() -> requests.send(request)).isInstanceOf(IOException.class);
        }
    }
}
