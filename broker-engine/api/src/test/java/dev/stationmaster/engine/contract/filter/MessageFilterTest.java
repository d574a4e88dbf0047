package dev.stationmaster.engine.contract.filter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.stationmaster.engine.message.Disposition;
import dev.stationmaster.testing.TestRun;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class MessageFilterTest {
    private static final ZoneId ZONE = ZoneOffset.ofHours(1);
    private static final String ORDER = """
            {"id": 9007199254740993, "amount": 120.50, "region": "eu-west", "paid": true, "coupon": null,
             "customer": {"name": "Grace", "odd name": 3}, "size": "XL", "price": "12.0",
             "items": [{"sku": "TK-204", "count": 2}, {"sku": "TK-9", "count": 7}], "tags": ["new", "gift"]}""";

    record Order(String text) implements Candidate {
        @Override
        public long sequence() {
            return 17;
        }

        @Override
        public String subject() {
            return "orders.eu.new";
        }

        @Override
        public long storedNanos() {
            return TimeUnit.SECONDS.toNanos(
                    Instant.parse("2026-12-24T13:05:30Z").getEpochSecond());
        }

        @Override
        public long size() {
            return 10_000;
        }

        @Override
        public List<String> header(String name) {
            return switch (name) {
                case "attempt" -> List.of("2", "3");
                case "x-trace.id" -> List.of("abc");
                case "$memphis_producedBy" -> List.of("Checkout");
                default -> List.of();
            };
        }

        @Override
        public void forEachHeader(BiConsumer<String, String> action) {
            action.accept("correlation-id", "req-0815");
            action.accept(PRODUCER, "Checkout");
            action.accept("Nats-Stream-Source", "origin 5150 > >");
            action.accept("Nats-Msg-Id", "pay-33");
            action.accept("Content-Type", "application/json");
            // MQTT correlation data `mq-77`, and then a value that is cut off.
            action.accept("sm-mqtt", "AQEJAAVtcS03Nw==");
            action.accept("sm-mqtt", "AQEJAAU=");
        }

        @Override
        public byte[] payload() {
            return text.getBytes(StandardCharsets.UTF_8);
        }
    }

    private static boolean matches(String filter, String payload) {
        return MessageFilter.parse(filter, ZONE).matches(new Order(payload));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            req-08                 | {}                | true
            text contains req-08   | {}                | false
            checkout               | {}                | false
            correlation            | {}                | false
            [0]                    | a[0]              | true
            id(REQ-0815)           | {}                | true
            id(5150)               | {}                | false
            application            | {}                | false
            id(pay-33)             | {}                | true
            id(mq-77)              | {}                | true
            id(4711)               | 14711 a4711 47110 | false
            id(4711)               | 14711 order_4711  | true
            id(4711)               | ["a\\n4711"]      | true
            id( "a b" ) and id = 1 | {"id":1,"a b":2}  | true
            """)
    void textAndIdsAreFoundInHeaderValuesToo(String filter, String payload, boolean expected) {
        assertThat(matches(filter, payload)).isEqualTo(expected);
        assertThat(matches(MessageFilter.parse(filter, ZONE).toString(), payload))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"id(", "id()", "id(\"\")", "id(a b)"})
    void idNeedsOneValue(String filter) {
        assertThatThrownBy(() -> MessageFilter.parse(filter, ZONE)).isInstanceOf(FilterSyntaxException.class);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "amount > 100",
                "amount = 120.5 and region = eu-west",
                "amount=120.5 AND region=\"eu-west\"",
                "id = 9007199254740993",
                "id != 9007199254740992",
                "paid = true and coupon = null",
                "customer.name = 'Grace'",
                "customer.\"odd name\" >= 3",
                "customer exists",
                "items.sku = TK-9",
                "items[1].sku = \"TK-9\"",
                "items.count > 5",
                "tags = gift",
                "price = 12",
                "region < \"f\"",
                "region matches \"^eu-(west|north)$\"",
                "region contains \"EU\"",
                "body.size = XL",
                "size = 10KB and size <= 0.01MB and size > 9999",
                "sequence >= 17",
                "producer = checkout",
                "subject = orders.eu.new and subject = orders.*.new and subject=orders.>",
                "subject = > and subject != orders.> or subject matches \"^orders[.]\"",
                "subject contains EU and not subject != orders.eu.*",
                "headers.attempt > 2",
                "header.x-trace.id = abc",
                "time > 2026-12-24 and time < 2026-12-25",
                "time >= \"2026-12-24 14:05:30\" and time <= 2026-12-24T13:05:30Z",
                "\"grace\"",
                "grace",
                "TK-204",
                "not (region = us or region = asia)",
                "not region = us and not nothing exists",
                "nothing = 1 or (paid = true)",
            })
    void findsTheOrder(String filter) {
        assertThat(matches(filter, ORDER)).isTrue();
        String canonical = MessageFilter.parse(filter, ZONE).toString();
        assertThat(matches(canonical, ORDER)).as(canonical).isTrue();
        assertThat(MessageFilter.parse(canonical, ZoneOffset.UTC)).hasToString(canonical);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "amount > 120.5",
                "id = 9007199254740992",
                "region = \"EU-WEST\"",
                "region > 5",
                "nothing != 1",
                "tags != gift",
                "items[1].sku = TK-204",
                "items[2] exists",
                "headers.nothing exists",
                "price = \"12\"",
                "size > 10KB",
                "subject = orders",
                "subject = orders.*",
                "subject = orders.eu.new.>",
                "subject != *.eu.*",
                "subject = ORDERS.>",
                "subject = orders.[a-z]+.new",
                "time < 2026-12-24T14:05:30",
                "\"gr ace\"",
                "region = eu-west and region = us",
            })
    void findsNothing(String filter) {
        assertThat(matches(filter, ORDER)).isFalse();
        String canonical = MessageFilter.parse(filter, ZONE).toString();
        assertThat(matches(canonical, ORDER)).as(canonical).isFalse();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "''                | 0  | expected a comparison",
                "disposition(a) = done | 17 | unknown disposition done; expected waiting, inflight",
                "disposition(a > 1 | 0  | expected a comparison such as disposition(billing)",
                "amount >          | 8  | missing value after >",
                "amount => 5       | 7  | expected =, !=",
                "(a = 1            | 0  | missing closing",
                "a = 1)            | 5  | unmatched",
                "a = 1 and         | 9  | expected a comparison",
                "connection lost   | 11 | quote text that contains spaces",
                "a = \"x           | 4  | missing closing quote",
                "a matches \"(\"   | 10 | invalid regular expression",
                "size > big        | 7  | Invalid size",
                "size contains 1   | 14 | size only supports",
                "time > yesterday  | 7  | Invalid time",
                "time > 25:99      | 7  | Invalid time",
                "headers = 1       | 0  | missing header name",
                "subject = a..b    | 10 | invalid subject; expected one such as orders.new",
                "subject = a.>.b   | 10 | invalid subject",
                "subject = 'a b'   | 10 | invalid subject",
                "subject > a       | 10 | subject only supports",
                "subject exists    | 0  | subject always exists",
            })
    void saysWhatIsWrongAndWhere(String filter, int from, String message) {
        FilterSyntaxException wrong =
                catchThrowableOfType(FilterSyntaxException.class, () -> MessageFilter.parse(filter, ZONE));
        assertThat(wrong).hasMessageContaining(message);
        assertThat(wrong.from()).isEqualTo(from);
        assertThat(wrong.to()).isGreaterThanOrEqualTo(from);
    }

    @ParameterizedTest
    @EnumSource
    void everyDispositionCanBeSearchedFor(Disposition disposition) {
        assertThat(MessageFilter.parse("disposition(a) = " + disposition.label(), ZONE)
                        .groups())
                .containsExactly("a");
    }

    @Test
    void aDispositionNamesItsGroup() {
        String text = MessageFilter.ofDispositions("7.eu", List.of("skipped", "dead-lettered"));
        MessageFilter filter = MessageFilter.parse(text + " or disposition(mail.us) != waiting", ZONE);
        assertThat(filter.groups()).containsExactly("7.eu", "mail.us");
        assertThat(MessageFilter.parse(filter.toString(), ZONE)).hasToString(filter.toString());
        assertThat(matches("disposition(billing) != skipped", ORDER)).isFalse();
        assertThat(matches("disposition = open", "{\"disposition\":\"open\"}")).isTrue();
    }

    /// Only clients of streams choose subjects.
    @Test
    void inAStationTheSubjectIsAFieldOfTheBody() {
        MessageFilter filter = MessageFilter.parse("subject = invoice", ZONE, false);
        assertThat(filter).hasToString("body.subject = \"invoice\"");
        assertThat(filter.matches(new Order("{\"subject\":\"invoice\"}"))).isTrue();
        assertThat(MessageFilter.parse(filter.toString(), ZONE)).hasToString(filter.toString());
    }

    @Test
    void aTimeOfDayIsTodays() {
        String day = LocalDate.now(ZONE).toString();
        assertThat(MessageFilter.parse("time > 14:05", ZONE))
                .hasToString("time > " + Instant.parse(day + "T13:05:00Z"));
    }

    @Test
    void explainsEachComparison() {
        MessageFilter filter = MessageFilter.parse("amount > 500 and (items.sku = TK-9 or nothing = 1)", ZONE);
        assertThat(filter.explain(new Order(ORDER)))
                .containsExactly(
                        new MessageFilter.Verdict("amount > 500", "amount", List.of("120.50"), false),
                        new MessageFilter.Verdict("items.sku = \"TK-9\"", "items.sku", List.of("TK-204", "TK-9"), true),
                        new MessageFilter.Verdict("nothing = 1", "nothing", List.of(), false));
        assertThat(filter.bodyFields()).containsExactly("amount", "items.sku", "nothing");
    }

    @Test
    void readsPayloadsOnlyWhereItMust() {
        assertThat(MessageFilter.parse("headers.a = 1 and size > 3", ZONE).readsPayload())
                .isFalse();
        assertThat(MessageFilter.parse("headers.a = 1 or lost", ZONE).readsPayload())
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "lost", "12", "{\"a\":", "{\"a\":{\"b\":1}", "[1,2", "\u0000\u0001", "{}"})
    void whatIsNoJsonHasNoFields(String payload) {
        assertThat(matches("a exists or a.b = 1", payload)).isFalse();
        assertThat(matches("not a exists", payload)).isTrue();
    }

    /// Whatever is typed is a filter or is refused with a place in the text; a filter's own words say the same.
    @Test
    void anythingTypedIsReadOrRefused() {
        long seed = TestRun.seed();
        Random random = new Random(seed);
        String[] pieces = {
            "a",
            "size",
            "subject",
            ">",
            "time",
            "headers.b",
            "body",
            "\"x y\"",
            "'",
            "\"",
            "(",
            ")",
            " and ",
            " or ",
            " not ",
            " = ",
            " != ",
            "<",
            ">=",
            " contains ",
            " matches ",
            " exists",
            "1",
            "10KB",
            "14:05",
            "[0]",
            ".",
            "\\",
            " ",
            "é",
            "+",
            "*"
        };
        int read = 0;
        for (int round = 0; round < TestRun.repetitions(10_000, 200_000); round++) {
            StringBuilder text = new StringBuilder();
            for (int i = random.nextInt(9); i >= 0; i--) {
                text.append(pieces[random.nextInt(pieces.length)]);
            }
            String typed = text.toString();
            try {
                MessageFilter filter = MessageFilter.parse(typed, ZONE);
                boolean holds = filter.matches(new Order(ORDER));
                MessageFilter again = MessageFilter.parse(filter.toString(), ZoneOffset.UTC);
                assertThat(again).as("seed %d: %s", seed, typed).hasToString(filter.toString());
                assertThat(again.matches(new Order(ORDER)))
                        .as("seed %d: %s", seed, typed)
                        .isEqualTo(holds);
                read++;
            } catch (FilterSyntaxException e) {
                assertThat(e.from()).as("seed %d: %s", seed, typed).isBetween(0, typed.length());
            }
        }
        assertThat(read).isPositive();
    }
}
