package dev.stationmaster.engine.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import dev.stationmaster.grpc.v1.BrokerProto;
import dev.stationmaster.testing.ApiBaseline;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class GrpcBaselineTest {
    private final FileDescriptor file = BrokerProto.getDescriptor();
    private final List<MethodDescriptor> methods = file.getServices().getFirst().getMethods();

    @Test
    void releasedMethodsFieldsAndValuesAreKept() throws IOException {
        List<String> facts = new ArrayList<>();
        for (MethodDescriptor method : methods) {
            facts.add("rpc " + method.getFullName()
                    + (method.isClientStreaming() ? " stream " : " ")
                    + method.getInputType().getName()
                    + (method.isServerStreaming() ? " returns stream " : " returns ")
                    + method.getOutputType().getName());
        }
        file.getMessageTypes().forEach(message -> describe(message, facts));

        ApiBaseline.in("broker-engine/protocols/grpc/src/test/baselines/grpc.txt")
                .assertKeptBy(facts);
    }

    @Test
    void theServerHasTheMethodsOfTheProtoFile() {
        assertThat(BrokerService.definition().getServiceDescriptor().getMethods())
                .extracting(method ->
                        method.getFullMethodName() + " " + !method.getType().clientSendsOneMessage() + " "
                                + !method.getType().serverSendsOneMessage())
                .containsExactlyElementsOf(methods.stream()
                        .map(method -> method.getService().getFullName() + "/" + method.getName() + " "
                                + method.isClientStreaming() + " " + method.isServerStreaming())
                        .toList());
    }

    private static void describe(Descriptor message, List<String> facts) {
        for (FieldDescriptor field : message.getFields()) {
            String type = field.toProto().hasTypeName()
                    ? field.toProto().getTypeName()
                    : field.getType().name();
            String oneof = field.getContainingOneof() == null
                    ? ""
                    : " in " + field.getContainingOneof().getName();
            facts.add("field " + field.getFullName() + " = " + field.getNumber()
                    + (field.isRepeated() ? " repeated " : " ") + type + oneof);
        }
        message.getEnumTypes().stream()
                .flatMap(type -> type.getValues().stream())
                .forEach(value -> facts.add("value " + value.getFullName() + " = " + value.getNumber()));
        message.getNestedTypes().forEach(nested -> describe(nested, facts));
    }
}
