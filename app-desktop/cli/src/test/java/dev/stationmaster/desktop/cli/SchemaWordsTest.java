package dev.stationmaster.desktop.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.gateway.contract.MessagePlace;
import dev.stationmaster.gateway.contract.SchemaChange;
import dev.stationmaster.gateway.contract.SchemaRequest;
import dev.stationmaster.gateway.contract.SchemaRule;
import dev.stationmaster.gateway.contract.SchemaTrial;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class SchemaWordsTest {
    private static final SchemaChange CHANGE = new SchemaChange(
            false, true, List.of(new SchemaChange.Difference("sum", true, false, "sum is new and has no default")));

    @Test
    void aChangeSaysWhoCanNotRead() {
        assertThat(SchemaWords.of("Version 2: ", CHANGE))
                .containsExactly(
                        "Version 2: Forward compatible, but not backward compatible.",
                        "  sum is new and has no default [breaks backward compatibility]");
        assertThat(SchemaWords.of("", new SchemaChange(true, true, List.of())))
                .containsExactly("No changes that affect validation.");
    }

    @Test
    void anAnswerSaysWhatWasMadeAndWhatIsLeftToDo() {
        assertThat(SchemaWords.of("order", new SchemaRequest.Answer(1, null, null), null, "activate"))
                .containsExactly("Created version 1 of schema order.");
        assertThat(SchemaWords.of("order", new SchemaRequest.Answer(2, null, CHANGE), null, "activate"))
                .startsWith("Created version 2 of schema order. Forward compatible, but not backward compatible.")
                .endsWith("To activate it, run: activate");
        SchemaRequest.Fault fault = new SchemaRequest.Fault(4, 2, "name", "two fields have the number 1");
        assertThat(SchemaWords.of("order", new SchemaRequest.Answer(0, fault, null), null, "activate"))
                .containsExactly("Line 4, column 2: two fields have the number 1");
        assertThat(SchemaWords.of("order", new SchemaRequest.Answer(0, null, null), SchemaRule.FULL, "activate"))
                .containsExactly("Set the compatibility rule of schema order to full.");
    }

    @Test
    void aTrialCountsAndNamesWhatFailed() {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        SchemaTrial.Failure failure =
                new SchemaTrial.Failure(new MessagePlace(1, 200), "required", "sum", "sum is missing");
        SchemaWords.print(
                new SchemaTrial(2, 1000, 7, List.of(failure)),
                new Output(new PrintStream(out, true, StandardCharsets.UTF_8), false));
        assertThat(out.toString(StandardCharsets.UTF_8).lines())
                .containsExactly(
                        "993 of 1000 messages are valid against version 2.",
                        "1/200  required  sum is missing",
                        "… and 6 more");
    }
}
