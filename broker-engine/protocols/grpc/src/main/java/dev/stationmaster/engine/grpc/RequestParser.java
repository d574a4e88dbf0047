package dev.stationmaster.engine.grpc;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.Parser;
import com.google.protobuf.UnsafeByteOperations;
import com.google.protobuf.WireFormat;
import dev.stationmaster.grpc.v1.ConsumeRequest;
import dev.stationmaster.grpc.v1.Message;
import dev.stationmaster.grpc.v1.PublishRequest;
import java.io.IOException;

/// Parses requests within limits. An empty element takes two bytes on the wire and about fifty on the heap, so elements
/// are counted first, and unknown fields are dropped. Throws `StatusRuntimeException`.
final class RequestParser {
    static final int MESSAGES_MAX = 1024;
    static final int HEADERS_MAX = 32 * 1024;
    static final int CONSUME_REQUEST_BYTES_MAX = 16 * 1024;

    private static final int MESSAGE_TAG = lengthDelimited(PublishRequest.MESSAGES_FIELD_NUMBER);
    private static final int HEADER_TAG = lengthDelimited(Message.HEADERS_FIELD_NUMBER);
    private static final Parser<PublishRequest> PUBLISH = DiscardUnknownFieldsParser.wrap(PublishRequest.parser());
    private static final Parser<ConsumeRequest> CONSUME = DiscardUnknownFieldsParser.wrap(ConsumeRequest.parser());

    private RequestParser() {}

    /// The result's payloads are views of `bytes`.
    static PublishRequest parsePublish(byte[] bytes) {
        try {
            checkCounts(CodedInputStream.newInstance(bytes));
            CodedInputStream input = UnsafeByteOperations.unsafeWrap(bytes).newCodedInput();
            input.enableAliasing(true);
            return PUBLISH.parseFrom(input);
        } catch (IOException e) {
            throw Statuses.invalid("the request is not a valid PublishRequest: " + e.getMessage());
        }
    }

    static ConsumeRequest parseConsume(byte[] bytes) {
        if (bytes.length > CONSUME_REQUEST_BYTES_MAX) {
            throw Statuses.exceeds("a ConsumeRequest of " + bytes.length + " bytes", CONSUME_REQUEST_BYTES_MAX);
        }
        try {
            return CONSUME.parseFrom(bytes);
        } catch (IOException e) {
            throw Statuses.invalid("the request is not a valid ConsumeRequest: " + e.getMessage());
        }
    }

    private static void checkCounts(CodedInputStream input) throws IOException {
        int messages = 0;
        int headers = 0;
        while (!input.isAtEnd()) {
            int tag = input.readTag();
            if (tag == MESSAGE_TAG) {
                messages++;
                int outerLimit = input.pushLimit(input.readRawVarint32());
                headers += countHeaders(input);
                input.popLimit(outerLimit);
            } else {
                input.skipField(tag);
            }
        }
        if (messages == 0) {
            throw Statuses.invalid("the request has no messages");
        }
        if (messages > MESSAGES_MAX) {
            throw Statuses.exceeds("a batch of " + messages + " messages", MESSAGES_MAX);
        }
        if (headers > HEADERS_MAX) {
            throw Statuses.exceeds("a batch with " + headers + " headers", HEADERS_MAX);
        }
    }

    private static int countHeaders(CodedInputStream message) throws IOException {
        int headers = 0;
        while (!message.isAtEnd()) {
            int tag = message.readTag();
            headers += tag == HEADER_TAG ? 1 : 0;
            message.skipField(tag);
        }
        return headers;
    }

    private static int lengthDelimited(int fieldNumber) {
        return fieldNumber << 3 | WireFormat.WIRETYPE_LENGTH_DELIMITED;
    }
}
