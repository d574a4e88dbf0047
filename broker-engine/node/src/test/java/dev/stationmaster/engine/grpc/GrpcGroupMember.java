package dev.stationmaster.engine.grpc;

import dev.stationmaster.grpc.v1.ConsumeResponse;
import dev.stationmaster.grpc.v1.Settle;
import java.time.Duration;
import java.util.List;

/// One `Consume` call of grpc-java's client, on a connection of its own. One thread receives; any may settle.
public final class GrpcGroupMember implements AutoCloseable {
    private final TestChannel channel;
    private TestCall<ConsumeResponse> call;

    public record Received(long id, String payload) {}

    public GrpcGroupMember(int port, String user, String password) {
        this.channel = new TestChannel(port, user, password);
    }

    /// @throws io.grpc.StatusRuntimeException if the node refuses it or is down
    public void join(String station, String group, int credit) {
        call = channel.consume(station, group, credit);
    }

    /// @throws io.grpc.StatusRuntimeException if the call has ended
    public List<Received> receive(Duration timeout) {
        return call.poll(timeout).stream()
                .flatMap(response -> response.getDeliveries().getDeliveriesList().stream())
                .map(delivery -> new Received(
                        delivery.getId(), delivery.getMessage().getPayload().toStringUtf8()))
                .toList();
    }

    public void ack(Received delivery) {
        call.send(TestChannel.ack(delivery.id()));
    }

    public void retry(Received delivery, int delayMillis) {
        call.send(TestChannel.settle(TestChannel.settlement(Settle.Action.ACTION_RETRY, delivery.id())
                .setRetryDelayMillis(delayMillis)));
    }

    /// Drops the connection without leaving the group first.
    @Override
    public void close() {
        channel.close();
    }
}
