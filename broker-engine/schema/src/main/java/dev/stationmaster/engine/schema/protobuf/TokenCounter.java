package dev.stationmaster.engine.schema.protobuf;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.WireFormat;
import java.io.IOException;

/// Counts the tokens of a Protobuf message without decoding it.
final class TokenCounter {
    /// Two brackets, counted twice because a message is held both as a `DynamicMessage` and as a JSON tree.
    private static final int TOKENS_PER_MESSAGE = 4;

    private TokenCounter() {}

    /// @param payload passed [WireWalk], which bounds its depth
    static long count(Descriptor type, byte[] payload) throws IOException {
        return message(type, CodedInputStream.newInstance(payload));
    }

    private static long message(Descriptor type, CodedInputStream in) throws IOException {
        long tokens = TOKENS_PER_MESSAGE;
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            FieldDescriptor field = type.findFieldByNumber(WireFormat.getTagFieldNumber(tag));
            int wireType = WireFormat.getTagWireType(tag);
            if (wireType == WireFormat.WIRETYPE_END_GROUP) {
                break;
            } else if (field != null && wireType == WireFormat.WIRETYPE_START_GROUP) {
                tokens += message(field.getMessageType(), in);
            } else if (field != null && wireType == WireFormat.WIRETYPE_LENGTH_DELIMITED) {
                int outer = in.pushLimit(in.readRawVarint32());
                tokens += delimited(field, in);
                in.popLimit(outer);
            } else {
                in.skipField(tag);
                tokens++;
            }
        }
        return tokens;
    }

    private static long delimited(FieldDescriptor field, CodedInputStream in) throws IOException {
        if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
            return message(field.getMessageType(), in);
        }
        if (!field.isPackable()) {
            in.skipRawBytes(in.getBytesUntilLimit());
            return 1;
        }
        // Any field number will do: only the wire type decides how much is skipped.
        int tag = 1 << 3 | field.getLiteType().getWireType();
        long values = 0;
        for (; !in.isAtEnd(); values++) {
            in.skipField(tag);
        }
        return values;
    }
}
