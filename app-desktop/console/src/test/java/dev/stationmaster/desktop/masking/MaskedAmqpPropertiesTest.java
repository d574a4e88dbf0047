package dev.stationmaster.desktop.masking;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.engine.contract.AmqpProperties;
import dev.stationmaster.engine.contract.HeaderEdit;
import dev.stationmaster.engine.contract.ResentHeaders;
import dev.stationmaster.gateway.contract.DeadLettersView;
import dev.stationmaster.gateway.contract.MessagesView;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MaskedAmqpPropertiesTest {
    private static final String STORED = ResentHeaders.edit(
                    List.of(Map.entry("sm-amqp", "AQAAAAA=")),
                    List.of(
                            new HeaderEdit("users", "[{\"Card\": 4111, \"name\": \"ann\"}]"),
                            new HeaderEdit("reply-to", "\"inbox\"")))
            .getFirst()
            .getValue();
    private static final AmqpProperties AMQP = AmqpProperties.decode(STORED).orElseThrow();
    private static final MessagesView.Message MESSAGE = MessagesView.Message.builder()
            .headers(List.of(new MessagesView.Header("sm-amqp", STORED)))
            .amqp(AMQP)
            .build();

    private static ConsoleLink masked(Object response, String... names) {
        ConsoleLink link = (ConsoleLink) Proxy.newProxyInstance(
                ConsoleLink.class.getClassLoader(), new Class<?>[] {ConsoleLink.class}, (_, _, _) -> response);
        return MaskedViews.wrap(link, new FieldMask(List.of(names)));
    }

    @Test
    void neitherTheDecodedNorTheStoredFormHasAMaskedValue() {
        DeadLettersView.DeadLetter letter = DeadLettersView.DeadLetter.builder()
                .headers(Map.of("sm-amqp", STORED))
                .amqp(AMQP)
                .build();
        DeadLettersView.Whole whole = new DeadLettersView.Whole(letter, MESSAGE.headers(), List.of(), null);

        for (Object shown : List.of(
                masked(MESSAGE, "card", "reply-to").message("q", 1, 1),
                masked(whole, "card", "reply-to").deadLetter(1))) {
            assertThat(shown.toString()).contains("ann").doesNotContain("4111", "inbox", STORED);
        }
    }

    @Test
    void aMessageWithoutMaskedValuesCanStillBeResent() {
        assertThat(masked(MESSAGE, "iban").message("q", 1, 1)).isEqualTo(MESSAGE);
    }
}
