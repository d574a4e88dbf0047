package dev.stationmaster.engine.replication.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.replication.HeartbeatChannel;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.protocol.RaftServerAsynchronousProtocol;
import org.apache.ratis.util.ProtoUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Both sides of merged heartbeats, without Ratis and timers. Node 1 leads and node 2 follows.
class MergedHeartbeatsTest implements HeartbeatChannel {
    private static final long LAST_INDEX = 7;

    private final MergedHeartbeats merged = new MergedHeartbeats(MergedHeartbeatsTest::node);
    private final HeartbeatReplay replay = new HeartbeatReplay(MergedHeartbeatsTest::node);
    private final List<AppendEntriesRequestProto> replayed = new CopyOnWriteArrayList<>();
    private final List<Call> calls = new ArrayList<>();
    private final Sender sender = new Sender();
    private volatile AppendResult replayResult = AppendResult.SUCCESS;
    private boolean enabled = true;

    private record Call(byte[] request, CompletableFuture<byte[]> response) {}

    @BeforeEach
    void connect() {
        merged.setChannel(this);
        replay.setServer(ElectionGate.proxy(RaftServerAsynchronousProtocol.class, (_, _, arguments) -> {
            AppendEntriesRequestProto request = (AppendEntriesRequestProto) arguments[0];
            replayed.add(request);
            return CompletableFuture.completedFuture(reply(request, replayResult, LAST_INDEX));
        }));
    }

    @AfterEach
    void close() {
        replay.close();
    }

    @Test
    void oneCallRepeatsTheHeartbeatsOfAllIdleGroups() {
        Sender second = new Sender();
        Sender reopened = new Sender();
        List<AppendEntriesRequestProto> sent = List.of(sender.becomeIdle(), second.becomeIdle());
        reopened.becomeIdle();
        replay.track(reopened.group);

        merged.send();
        assertThat(calls).hasSize(1);
        deliver(1);

        assertThat(replayed).containsExactlyInAnyOrderElementsOf(sent);
        assertThat(sender.responses).hasValue(1);
        assertThat(second.responses).hasValue(1);
        assertThat(reopened.responses).hasValue(0);
    }

    @Test
    void eachRepetitionNeedsAnOfferAndTheirNumberIsLimited() {
        sender.becomeIdle();

        for (int period = 0; period < 3 * RepeatableHeartbeat.REPEATS_MAX; period++) {
            sender.heartbeat.offer(LAST_INDEX);
            merged.send();
            deliver(1);
            merged.send();
            assertThat(calls).as("without an offer").isEmpty();
        }

        assertThat(sender.responses).hasValue(RepeatableHeartbeat.REPEATS_MAX);
    }

    @Test
    void aSenderWaitsForRepetitionsOnlyAfterOneWasAcceptedAndUntilItsNextRequest() {
        sender.becomeIdle();
        merged.send();
        assertThat(sender.heartbeat.isRepeating()).isFalse();
        deliver(1);
        assertThat(sender.heartbeat.isRepeating()).isTrue();

        sender.becomeIdle();
        assertThat(sender.heartbeat.isRepeating()).isFalse();

        merged.send();
        sender.heartbeat.cancel();
        deliver(1);
        assertThat(sender.heartbeat.isRepeating()).isFalse();
    }

    @Test
    void nothingIsRepeatedWhileTheFollowerLacksAnything() {
        AppendEntriesRequestProto earlier = sender.send(sender.request());
        AppendEntriesRequestProto request = sender.send(sender.request());
        assertNoCall("no reply", LAST_INDEX);

        sender.heartbeat.onReply(reply(earlier, AppendResult.SUCCESS, LAST_INDEX));
        assertNoCall("the reply to an earlier request", LAST_INDEX);

        sender.heartbeat.onReply(reply(request, AppendResult.INCONSISTENCY, LAST_INDEX));
        assertNoCall("a different log", LAST_INDEX);

        sender.heartbeat.onReply(reply(request, AppendResult.SUCCESS, LAST_INDEX - 1));
        assertNoCall("an uncommitted entry", LAST_INDEX);

        sender.heartbeat.onReply(reply(request, AppendResult.SUCCESS, LAST_INDEX));
        assertNoCall("a new entry", LAST_INDEX + 1);

        request = sender.send(sender.request().addEntries(LogEntryProto.getDefaultInstance()));
        sender.heartbeat.onReply(reply(request, AppendResult.SUCCESS, LAST_INDEX));
        assertNoCall("a request with entries", LAST_INDEX);
    }

    @Test
    void nodesOfAnEarlierReleaseGetNoCall() {
        enabled = false;
        sender.becomeIdle();

        assertNoCall("below the feature level", LAST_INDEX);
    }

    @Test
    void aNodeHasOneCallInFlight() {
        sender.becomeIdle();
        merged.send();
        Call first = calls.removeFirst();
        assertNoCall("in flight", LAST_INDEX);

        first.response().completeExceptionally(new IOException("timed out"));
        merged.send();

        assertThat(calls).hasSize(1);
        assertThat(sender.responses).hasValue(0);
    }

    @Test
    void aLateResponseDoesNotAnswerALaterRequest() {
        sender.becomeIdle();
        merged.send();
        sender.heartbeat.onSending(sender.request().build());

        deliver(1);

        assertThat(replayed).hasSize(1);
        assertThat(sender.responses).hasValue(0);
    }

    @Test
    void aFollowerOfAnotherLeaderRefuses() {
        sender.becomeIdle();
        replayResult = AppendResult.NOT_LEADER;

        merged.send();
        deliver(1);

        assertThat(sender.responses).hasValue(0);
    }

    @Test
    void onlyTheLastHeartbeatIsReplayedAndOnlyForItsSender() {
        sender.becomeIdle();
        merged.send();
        deliver(3);

        sender.becomeIdle();
        merged.send();
        replay.record(sender.request().setLeaderTerm(2).build());
        deliver(1);

        assertThat(replayed).isEmpty();
        assertThat(sender.responses).hasValue(0);
    }

    @Test
    void aMalformedCallFails() {
        assertThat(replay.onHeartbeats(1, new byte[33]).exceptionNow()).hasMessageContaining("33 bytes");
    }

    private void assertNoCall(String reason, long lastIndex) {
        sender.heartbeat.offer(lastIndex);
        merged.send();
        assertThat(calls).as(reason).isEmpty();
    }

    private void deliver(int fromNode) {
        calls.forEach(call -> call.response()
                .complete(replay.onHeartbeats(fromNode, call.request()).join()));
        calls.clear();
    }

    @Override
    public boolean isEnabled() {
        return enabled;
    }

    @Override
    public CompletableFuture<byte[]> send(int node, byte[] request) {
        assertThat(node).isEqualTo(2);
        calls.add(new Call(request, new CompletableFuture<>()));
        return calls.getLast().response();
    }

    @Override
    public void register(Receiver receiver) {
        throw new UnsupportedOperationException();
    }

    private static int node(RaftPeerId peer) {
        return Integer.parseInt(peer.toString());
    }

    private static AppendEntriesReplyProto reply(AppendEntriesRequestProto request, AppendResult result, long commit) {
        return AppendEntriesReplyProto.newBuilder()
                .setServerReply(RaftRpcReplyProto.newBuilder()
                        .setCallId(request.getServerRequest().getCallId()))
                .setResult(result)
                .setFollowerCommit(commit)
                .build();
    }

    private final class Sender {
        final RaftGroupId group = RaftGroupId.randomId();
        final AtomicInteger responses = new AtomicInteger();
        final RepeatableHeartbeat heartbeat = new RepeatableHeartbeat(responses::incrementAndGet);
        private long callId;

        Sender() {
            merged.add(heartbeat, RaftPeerId.valueOf("2"));
            replay.track(group);
        }

        AppendEntriesRequestProto.Builder request() {
            return AppendEntriesRequestProto.newBuilder()
                    .setServerRequest(RaftRpcRequestProto.newBuilder()
                            .setRequestorId(RaftPeerId.valueOf("1").toByteString())
                            .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(group))
                            .setCallId(++callId))
                    .setLeaderTerm(1)
                    .setPreviousLog(TermIndexProto.newBuilder().setTerm(1).setIndex(LAST_INDEX));
        }

        AppendEntriesRequestProto send(AppendEntriesRequestProto.Builder builder) {
            AppendEntriesRequestProto request = builder.build();
            heartbeat.onSending(request);
            replay.record(request);
            return request;
        }

        AppendEntriesRequestProto becomeIdle() {
            AppendEntriesRequestProto request = send(request());
            heartbeat.onReply(reply(request, AppendResult.SUCCESS, LAST_INDEX));
            heartbeat.offer(LAST_INDEX);
            return request;
        }
    }
}
