package dev.stationmaster.engine.grpc;

import com.google.protobuf.ByteString;
import dev.stationmaster.engine.boot.StationTestClient;
import dev.stationmaster.grpc.v1.ConsumeResponse;
import dev.stationmaster.grpc.v1.Delivery;
import dev.stationmaster.grpc.v1.Message;
import dev.stationmaster.grpc.v1.PublishRequest;
import dev.stationmaster.grpc.v1.PublishResult;
import dev.stationmaster.grpc.v1.Settle;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;

/// The gRPC API as a [StationTestClient]. The password is checked at the first call.
public final class GrpcStationClient implements StationTestClient {
    private final TestChannel channel;
    private final Queue<Delivery> received = new ArrayDeque<>();
    private TestCall<ConsumeResponse> member;

    public GrpcStationClient(int port, String user, String password) {
        this.channel = new TestChannel(port, user, password);
    }

    @Override
    public Outcome publish(String station, byte[] payload, Map<String, String> headers) {
        Message.Builder message = Message.newBuilder().setPayload(ByteString.copyFrom(payload));
        headers.forEach(
                (name, value) -> message.addHeadersBuilder().setName(name).setValue(value));
        try {
            PublishResult result = channel.publish(station, message.build()).getFirst();
            return result.hasStored() ? Outcome.ACKNOWLEDGED : Outcome.FAILED;
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() == Status.Code.PERMISSION_DENIED) {
                return Outcome.NOT_ALLOWED;
            }
            throw e;
        }
    }

    /// @return false if the user may not
    public boolean publishToTopic(String topic) {
        PublishRequest request = PublishRequest.newBuilder()
                .setTopic(topic)
                .addMessages(Message.newBuilder())
                .build();
        try {
            return channel.startPublish(request).next().getResults(0).hasStored();
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() == Status.Code.PERMISSION_DENIED) {
                return false;
            }
            throw e;
        }
    }

    @Override
    public boolean join(String station, String group) {
        try {
            member = channel.consume(station, group, 0);
            return true;
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() == Status.Code.PERMISSION_DENIED) {
                return false;
            }
            throw e;
        }
    }

    @Override
    public Optional<Received> receive(Duration timeout) {
        if (received.isEmpty()) {
            member.poll(timeout)
                    .ifPresent(
                            response -> received.addAll(response.getDeliveries().getDeliveriesList()));
        }
        return Optional.ofNullable(received.poll()).map(delivery -> new Held(member, delivery));
    }

    @Override
    public void close() {
        if (member != null) {
            // A cancellation could overtake the last settlements.
            member.halfClose().status();
            member = null;
        }
        channel.close();
    }

    private record Held(TestCall<ConsumeResponse> call, Delivery delivery) implements Received {
        @Override
        public byte[] payload() {
            return delivery.getMessage().getPayload().toByteArray();
        }

        @Override
        public void ack() {
            call.send(TestChannel.ack(delivery.getId()));
        }

        @Override
        public void reject() {
            call.send(TestChannel.settle(TestChannel.settlement(Settle.Action.ACTION_REJECT, delivery.getId())));
        }
    }
}
