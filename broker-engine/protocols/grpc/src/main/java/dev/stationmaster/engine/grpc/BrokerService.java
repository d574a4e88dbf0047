package dev.stationmaster.engine.grpc;

import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Message;
import dev.stationmaster.grpc.v1.BrokerProto;
import dev.stationmaster.grpc.v1.ConsumeResponse;
import dev.stationmaster.grpc.v1.PublishResponse;
import io.grpc.KnownLength;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServiceDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.ProtoFileDescriptorSupplier;
import io.grpc.protobuf.ProtoUtils;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.function.BiFunction;

/// The methods of `stationmaster.v1.Broker`. Requests arrive as bytes, so that [RequestParser] can check their limits
/// before it allocates anything.
final class BrokerService {
    static final String NAME = "stationmaster.v1.Broker";

    static final MethodDescriptor<byte[], PublishResponse> PUBLISH =
            method("Publish", MethodType.UNARY, PublishResponse.getDefaultInstance());
    static final MethodDescriptor<byte[], PublishResponse> PUBLISH_STREAM =
            method("PublishStream", MethodType.BIDI_STREAMING, PublishResponse.getDefaultInstance());
    static final MethodDescriptor<byte[], ConsumeResponse> CONSUME =
            method("Consume", MethodType.BIDI_STREAMING, ConsumeResponse.getDefaultInstance());

    private BrokerService() {}

    static ServerServiceDefinition definition() {
        ServiceDescriptor service = ServiceDescriptor.newBuilder(NAME)
                .setSchemaDescriptor(new Schema())
                .addMethod(PUBLISH)
                .addMethod(PUBLISH_STREAM)
                .addMethod(CONSUME)
                .build();
        return ServerServiceDefinition.builder(service)
                .addMethod(PUBLISH, handler(PublishCall::new))
                .addMethod(PUBLISH_STREAM, handler(PublishCall::new))
                .addMethod(CONSUME, handler(ConsumeCall::new))
                .build();
    }

    private static <R extends Message> MethodDescriptor<byte[], R> method(String name, MethodType type, R response) {
        return MethodDescriptor.newBuilder(new Unparsed(), ProtoUtils.marshaller(response))
                .setFullMethodName(MethodDescriptor.generateFullMethodName(NAME, name))
                .setType(type)
                .build();
    }

    private static <R> ServerCallHandler<byte[], R> handler(
            BiFunction<ServerCall<byte[], R>, GrpcLogin, StationCall<R>> factory) {
        return (call, metadata) -> {
            GrpcConnection connection = call.getAttributes().get(GrpcConnection.KEY);
            if (connection == null) {
                return refuse(call, GrpcConnection.CLOSING);
            }
            try {
                GrpcLogin login = connection.loginFor(metadata);
                StationCall<R> started = factory.apply(call, login);
                CallTracer.current().attach(started);
                login.add(started);
                return started;
            } catch (StatusRuntimeException e) {
                return refuse(call, e.getStatus());
            }
        };
    }

    private static ServerCall.Listener<byte[]> refuse(ServerCall<byte[], ?> call, Status status) {
        call.close(status, new Metadata());
        return new ServerCall.Listener<>() {};
    }

    private static final class Schema implements ProtoFileDescriptorSupplier {
        @Override
        public FileDescriptor getFileDescriptor() {
            return BrokerProto.getDescriptor();
        }
    }

    private static final class Unparsed implements MethodDescriptor.Marshaller<byte[]> {
        @Override
        public InputStream stream(byte[] request) {
            return new ByteArrayInputStream(request);
        }

        @Override
        public byte[] parse(InputStream stream) {
            try {
                if (!(stream instanceof KnownLength)) {
                    return stream.readAllBytes();
                }
                byte[] request = new byte[stream.available()];
                stream.readNBytes(request, 0, request.length);
                return request;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
