package dev.stationmaster.engine.grpc;

import static dev.stationmaster.engine.grpc.Http2Socket.frame;
import static dev.stationmaster.engine.grpc.Http2Socket.headers;
import static dev.stationmaster.engine.grpc.Http2Socket.headersOfRoot;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.stationmaster.grpc.v1.ConsumeRequest;
import dev.stationmaster.grpc.v1.Header;
import dev.stationmaster.grpc.v1.Message;
import dev.stationmaster.grpc.v1.PublishRequest;
import dev.stationmaster.grpc.v1.SetCredit;
import dev.stationmaster.grpc.v1.Settle;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.net.SocketException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/// Generates mostly valid input with a few defects, so that it reaches the code behind the first check.
final class GrpcFuzzer {
    /// grpc-java's client holds back the request of a unary call, and leaks its buffer if the call is canceled.
    private static final MethodDescriptor<byte[], ?> PUBLISH_AS_STREAM = BrokerService.PUBLISH.toBuilder()
            .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
            .build();

    private static final List<MethodDescriptor<byte[], ?>> METHODS =
            List.of(PUBLISH_AS_STREAM, BrokerService.PUBLISH_STREAM, BrokerService.CONSUME, BrokerService.CONSUME);
    private static final List<String> OTHER_METHODS = List.of(
            "grpc.health.v1.Health/Check",
            "grpc.health.v1.Health/Watch",
            "grpc.reflection.v1.ServerReflection/ServerReflectionInfo",
            "grpc.reflection.v1alpha.ServerReflection/ServerReflectionInfo",
            "unknown");
    private static final List<String> TEXTS =
            List.of("", " ", "a", "a b", "msg-id", "Nats-TTL", "sm-key", "$memphis_x", "a:b", "\r\n", "\0", "é", "*.>");
    private static final int FRAME_TYPES = 11;

    private final Random random;

    private static final class OpenCall {
        final TestCall<?> call;
        final boolean isConsume;
        int requests;
        long lastSettled;

        OpenCall(TestCall<?> call, boolean isConsume) {
            this.call = call;
            this.isConsume = isConsume;
        }
    }

    GrpcFuzzer(long seed) {
        this.random = new Random(seed);
    }

    /// Sends damaged frames on a new connection, half of the time after a login, and waits for the close.
    void sendMutatedConversation(int port) throws IOException {
        try (Http2Socket socket = new Http2Socket(port)) {
            List<byte[]> frames = new ArrayList<>();
            if (random.nextBoolean()) {
                socket.write(
                                Http2Socket.preface(),
                                headersOfRoot(1, BrokerService.CONSUME.getFullMethodName()),
                                Http2Socket.message(1, new byte[0]))
                        .readStatus();
            } else {
                frames.add(Http2Socket.preface());
            }
            for (int stream = 3; stream < 11; stream += 2) {
                addCall(frames, stream);
            }
            for (int defects = random.nextInt(4); defects > 0; defects--) {
                damage(frames);
            }
            try {
                for (byte[] frame : frames) {
                    socket.write(frame);
                }
                socket.shutdownOutput();
            } catch (SocketException _) {
                // The server has closed the connection already.
            }
            socket.awaitClose();
        }
    }

    private void addCall(List<byte[]> frames, int stream) {
        MethodDescriptor<byte[], ?> method = pick(METHODS);
        String name = oneIn(4) ? pick(OTHER_METHODS) : method.getFullMethodName();
        frames.add(oneIn(5) ? headers(stream, name) : headersOfRoot(stream, name));
        int requests = random.nextInt(3);
        for (int i = 0; i < requests; i++) {
            byte[] request = request(method == BrokerService.CONSUME, i, 1);
            // The total stays below what may be sent before a login, so that the server reads the end.
            frames.add(Http2Socket.message(stream, Arrays.copyOf(request, Math.min(request.length, 5_000))));
        }
        if (random.nextBoolean()) {
            frames.add(frame(Http2Socket.DATA, Http2Socket.END_STREAM, stream, new byte[0]));
        }
    }

    private void damage(List<byte[]> frames) {
        int index = random.nextInt(frames.size());
        switch (random.nextInt(5)) {
            case 0 -> frames.set(index, mutate(frames.get(index)));
            case 1 -> frames.add(index, frames.get(index));
            case 2 -> Collections.swap(frames, index, random.nextInt(frames.size()));
            case 3 -> frames.add(index, bytes(random.nextInt(40)));
            default ->
                frames.add(
                        index,
                        frame(
                                random.nextInt(FRAME_TYPES),
                                random.nextInt(64),
                                random.nextInt(12),
                                bytes(pick(List.of(0, 4, 5, 6, 8, 30)))));
        }
    }

    /// Interleaves requests, half-closes and cancellations of several calls, and waits until all have ended.
    void makeRandomCalls(TestChannel channel) {
        List<TestCall<?>> all = new ArrayList<>();
        List<OpenCall> open = new ArrayList<>();
        for (int step = 0; step < 40; step++) {
            if (open.isEmpty() || oneIn(8)) {
                MethodDescriptor<byte[], ?> method = pick(METHODS);
                all.add(channel.start(method));
                open.add(new OpenCall(all.getLast(), method == BrokerService.CONSUME));
            }
            OpenCall chosen = pick(open);
            if (oneIn(12)) {
                open.remove(chosen);
                finish(chosen.call);
            } else {
                send(chosen);
            }
        }
        open.forEach(call -> finish(call.call));
        assertThat(all)
                .extracting(call -> call.status().getCode())
                .doesNotContain(Status.Code.INTERNAL, Status.Code.UNKNOWN, Status.Code.UNAVAILABLE);
    }

    private void send(OpenCall open) {
        open.call.send(request(open.isConsume, open.requests, open.lastSettled + 1));
        open.lastSettled += open.requests++ > 0 ? 1 : 0;
        if (open.isConsume) {
            try {
                // Lets deliveries arrive, so that many settlements are valid.
                open.call.poll(Duration.ofMillis(2));
            } catch (StatusRuntimeException _) {
                // Its status is checked at the end.
            }
        }
    }

    private void finish(TestCall<?> call) {
        if (oneIn(3)) {
            call.cancel();
        } else {
            call.halfClose();
        }
    }

    private byte[] request(boolean isConsume, int index, long deliveryId) {
        byte[] request = isConsume != oneIn(40)
                ? consumeRequest(index, deliveryId).toByteArray()
                : publishRequest().toByteArray();
        return oneIn(20) ? mutate(request) : request;
    }

    private PublishRequest publishRequest() {
        PublishRequest.Builder request = PublishRequest.newBuilder().setStation(name("fuzz"));
        for (int count = oneIn(30) ? 0 : 1 + random.nextInt(4); count > 0; count--) {
            Message.Builder message = Message.newBuilder()
                    .setPayload(ByteString.copyFrom(bytes(oneIn(30) ? 40_000 : random.nextInt(50))))
                    .setKey(text())
                    .setId(oneIn(3) ? text() : "");
            while (oneIn(3)) {
                message.addHeaders(Header.newBuilder().setName(text()).setValue(text()));
            }
            request.addMessages(message);
        }
        return request.build();
    }

    private ConsumeRequest consumeRequest(int index, long deliveryId) {
        int credit = oneIn(30) ? random.nextInt() : random.nextInt(20);
        if ((index == 0) != oneIn(30)) {
            return TestChannel.join(name("fuzz"), name("group"), credit);
        }
        if (oneIn(4)) {
            return ConsumeRequest.newBuilder()
                    .setSetCredit(SetCredit.newBuilder().setCredit(credit))
                    .build();
        }
        return TestChannel.settle(Settle.newBuilder()
                .addDeliveryIds(oneIn(30) ? random.nextLong() : deliveryId)
                .setActionValue(oneIn(30) ? random.nextInt() : 1 + random.nextInt(3))
                .setReason(text())
                .setConfirm(random.nextBoolean()));
    }

    private String name(String prefix) {
        return oneIn(30) ? text() : prefix + random.nextInt(2);
    }

    private String text() {
        return oneIn(4) ? pick(TEXTS) + pick(TEXTS) : pick(TEXTS);
    }

    private byte[] mutate(byte[] original) {
        if (original.length == 0 || oneIn(4)) {
            return Arrays.copyOf(original, random.nextInt(original.length + 4));
        }
        byte[] mutated = original.clone();
        mutated[random.nextInt(mutated.length)] = (byte) random.nextInt();
        return mutated;
    }

    private byte[] bytes(int count) {
        byte[] bytes = new byte[count];
        random.nextBytes(bytes);
        return bytes;
    }

    private boolean oneIn(int count) {
        return random.nextInt(count) == 0;
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
