package dev.stationmaster.gateway.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HeaderEditSyntaxTest {
    @ParameterizedTest
    @ValueSource(strings = {"headers.tenant=\"eu\"", "headers.a.b=3", "-headers.x-death", "-headers.\"a/b\""})
    void aHeaderEditIsWrittenAsItIsRead(String line) {
        assertThat(PayloadEdit.parse(line))
                .isInstanceOf(PayloadEdit.EditHeader.class)
                .hasToString(line);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"headers.tenant=eu", "headers.a->b", "-headers.", "-headers.sm-amqp", "headers.a=\"x\\ny\""})
    void anInvalidOneIsRefusedWithItsPosition(String line) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> PayloadEdit.parse(line))
                .withMessageStartingWith("character ");
    }
}
