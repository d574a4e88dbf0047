package dev.stationmaster.engine.bench;

import com.google.protobuf.ByteString;
import dev.stationmaster.grpc.v1.Message;
import dev.stationmaster.grpc.v1.PublishRequest;
import dev.stationmaster.grpc.v1.PublishResponse;
import dev.stationmaster.grpc.v1.PublishResult;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.protobuf.ProtoUtils;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Collections;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// Publishes through `PublishStream` with a window of unanswered messages, and prints the rate. The first request,
/// which logs in and creates the station, is not measured.
///
/// Arguments: `HOST PORT USER PASSWORD STATION MESSAGES SIZE WINDOW [BATCH]`. A request has `BATCH` messages, by
/// default one.
public final class GrpcLoad extends ClientCall.Listener<PublishResponse> {
    private static final MethodDescriptor<PublishRequest, PublishResponse> METHOD = MethodDescriptor.newBuilder(
                    ProtoUtils.marshaller(PublishRequest.getDefaultInstance()),
                    ProtoUtils.marshaller(PublishResponse.getDefaultInstance()))
            .setFullMethodName("stationmaster.v1.Broker/PublishStream")
            .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
            .build();

    private final ClientCall<PublishRequest, PublishResponse> call;
    private final PublishRequest request;
    private final long requests;
    private final int windowRequests;
    private final CompletableFuture<Long> elapsedNanos = new CompletableFuture<>();

    // Confined to the call's listener.
    private long sent;
    private long answered = -1;
    private long startNanos;

    private GrpcLoad(ManagedChannel channel, PublishRequest request, long requests, int windowRequests) {
        this.call = channel.newCall(METHOD, CallOptions.DEFAULT);
        this.request = request;
        this.requests = requests;
        this.windowRequests = windowRequests;
    }

    public static void main(String[] arguments) {
        if (arguments.length != 8 && arguments.length != 9) {
            System.err.println("Usage: GrpcLoad HOST PORT USER PASSWORD STATION MESSAGES SIZE WINDOW [BATCH]");
            System.exit(2);
        }
        int size = Integer.parseInt(arguments[6]);
        int window = Integer.parseInt(arguments[7]);
        int batch = arguments.length == 9 ? Integer.parseInt(arguments[8]) : 1;
        long messages = Math.ceilDiv(Long.parseLong(arguments[5]), batch) * batch;
        var address = new InetSocketAddress(arguments[0], Integer.parseInt(arguments[1]));
        double seconds = run(address, arguments[2], arguments[3], request(arguments[4], size, batch), messages, window);
        System.out.printf(
                Locale.ROOT,
                "%d messages of %d bytes in %.2f s, window %d, batch %d: %.0f messages/s%n",
                messages,
                size,
                seconds,
                window,
                batch,
                messages / seconds);
    }

    static PublishRequest request(String station, int size, int batch) {
        Message message = Message.newBuilder()
                .setPayload(ByteString.copyFrom(new byte[size]))
                .build();
        return PublishRequest.newBuilder()
                .setStation(station)
                .addAllMessages(Collections.nCopies(batch, message))
                .build();
    }

    /// Repeats the request, and returns the seconds until the last response.
    ///
    /// @param messages a multiple of those in the request
    static double run(
            InetSocketAddress address,
            String user,
            String password,
            PublishRequest request,
            long messages,
            int window) {
        int batch = request.getMessagesCount();
        ManagedChannel channel = NettyChannelBuilder.forAddress(address)
                .usePlaintext()
                .directExecutor()
                .build();
        try {
            GrpcLoad load = new GrpcLoad(channel, request, messages / batch, Math.max(1, window / batch));
            return (double) load.publish(user, password) / TimeUnit.SECONDS.toNanos(1);
        } finally {
            channel.shutdownNow();
        }
    }

    private long publish(String user, String password) {
        Metadata metadata = new Metadata();
        metadata.put(
                Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER),
                "Basic "
                        + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(StandardCharsets.UTF_8)));
        call.start(this, metadata);
        call.sendMessage(request);
        call.request(Integer.MAX_VALUE);
        return elapsedNanos.join();
    }

    @Override
    public void onMessage(PublishResponse response) {
        for (PublishResult result : response.getResultsList()) {
            if (!result.hasStored()) {
                elapsedNanos.completeExceptionally(new IllegalStateException("A message was not stored: " + result));
                return;
            }
        }
        if (++answered == 0) {
            startNanos = System.nanoTime();
        }
        if (answered == requests) {
            elapsedNanos.complete(System.nanoTime() - startNanos);
        }
        for (; sent < requests && sent - answered < windowRequests; sent++) {
            call.sendMessage(request);
        }
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
        elapsedNanos.completeExceptionally(status.asException());
    }
}
