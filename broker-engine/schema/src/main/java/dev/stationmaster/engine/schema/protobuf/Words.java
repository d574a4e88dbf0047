package dev.stationmaster.engine.schema.protobuf;

import com.google.protobuf.Descriptors.FieldDescriptor;

/// How a field's type is called in a sentence.
final class Words {
    private Words() {}

    static String of(FieldDescriptor field) {
        return switch (field.getJavaType()) {
            case INT, LONG -> "an integer";
            case FLOAT, DOUBLE -> "a number";
            case BOOLEAN -> "a boolean";
            case STRING -> "a string";
            case BYTE_STRING -> "bytes";
            case ENUM -> "a value of enum " + field.getEnumType().getName();
            case MESSAGE ->
                field.isMapField()
                        ? "a map"
                        : "a message of type " + field.getMessageType().getName();
        };
    }
}
