package dev.stationmaster.metadata;

import static dev.stationmaster.metadata.Samples.NOON;
import static dev.stationmaster.metadata.Samples.poison;
import static dev.stationmaster.metadata.Samples.refusal;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.metadata.DeadLetter.Delivery;
import dev.stationmaster.metadata.DeadLetter.Delivery.Outcome;
import dev.stationmaster.metadata.DeadLetterStore.Cause;
import dev.stationmaster.metadata.DeadLetterStore.Filter;
import dev.stationmaster.metadata.DeadLetterStore.Mark;
import dev.stationmaster.metadata.DeadLetterStore.Resending;
import dev.stationmaster.testing.StartsProcesses;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

@ParameterizedClass
@EnumSource
@StartsProcesses
class DeadLetterStoreTest {
    @Parameter
    StoreKind kind;

    MetadataStores stores;
    DeadLetterStore letters;

    @BeforeEach
    void open() {
        stores = kind.open();
        letters = stores.deadLetters();
    }

    @AfterEach
    void close() {
        stores.close();
    }

    @Test
    void aCauseNamesTheIdThatExcludesLaterRowsAndResentRowsAreSelectable() {
        LongFunction<NewDeadLetter> failure = sequence -> new NewDeadLetter(
                "orders",
                1,
                1,
                sequence,
                DeadLetter.Kind.POISON,
                "g",
                "boom",
                1,
                "cam",
                Map.of(),
                new byte[1],
                NOON,
                NOON);
        List<Long> counted = letters.addAll(List.of(failure.apply(1), failure.apply(2)));
        Long maxId = letters.causes("orders").getFirst().maxId();
        letters.add(failure.apply(3));
        letters.resend(List.of(counted.getLast()), Instant.EPOCH, _ -> true);

        assertThat(letters.ids(DeadLetterChoice.builder().maxId(maxId).build(), NOON, 0, 10))
                .isEqualTo(counted);
        assertThat(letters.ids(DeadLetterChoice.builder().resentOnly(true).build(), NOON, 0, 10))
                .containsExactly(counted.getLast());
    }

    @Test
    void aFailedResendKeepsTheIdAndPayloadAndCanBeRepeatedAtOnce() {
        long id = letters.add(poison("orders", 1, "g", "first", NOON));
        byte[] original = letters.byId(id).orElseThrow().payload();
        letters.resend(List.of(id), Instant.EPOCH, _ -> true);
        letters.add(poison("orders", 1, "g", "first", NOON));
        assertThat(letters.byId(id).orElseThrow().isResendWaiting())
                .as("after a repeated write")
                .isTrue();

        NewDeadLetter first = poison("orders", 1, "g", "second", NOON);
        long again = letters.add(new NewDeadLetter(
                "orders",
                1,
                first.streamId(),
                1,
                DeadLetter.Kind.POISON,
                "g",
                "second",
                1,
                "cam",
                Map.of(),
                new byte[] {42},
                NOON,
                NOON.plusSeconds(1)));

        assertThat(again).isEqualTo(id);
        assertThat(letters.byId(id).orElseThrow())
                .extracting(DeadLetter::payload, DeadLetter::reason, DeadLetter::isResendWaiting)
                .containsExactly(original, "second", false);
        assertThat(letters.resend(List.of(id), Instant.EPOCH, _ -> true))
                .containsEntry(id, DeadLetterStore.Resending.SENT);
        letters.drop(DeadLetterChoice.ofIds(List.of(id)), 1);
        letters.giveBack(1);
        assertThat(letters.byId(id).orElseThrow().resent()).isEqualTo(new DeadLetter.Resent(1, null));
    }

    @Test
    void countsTheRowsOfEachCauseByIntervalWithoutDroppedOnes() {
        assertThat(letters.oldestLastAt("")).isEmpty();
        letters.add(poison("orders", 1, "billing", "boom", NOON));
        letters.add(poison("orders", 2, "billing", "boom", NOON.plusMillis(59_999)));
        letters.add(poison("orders", 3, "billing", "boom", NOON.plusSeconds(60)));
        letters.add(refusal("mails", "invalid", NOON.minusSeconds(1)));
        letters.drop(DeadLetterChoice.ofIds(List.of(letters.add(refusal("orders", "old", NOON.minusSeconds(600))))), 7);
        long noon = NOON.getEpochSecond() / 60;

        assertThat(letters.oldestLastAt("orders")).contains(NOON);
        assertThat(letters.oldestLastAt("")).contains(NOON.minusSeconds(1));
        assertThat(letters.countByInterval("orders", 60))
                .containsExactlyInAnyOrder(
                        new DeadLetterStore.IntervalCount("orders", "boom", noon, 2),
                        new DeadLetterStore.IntervalCount("orders", "boom", noon + 1, 1));
        assertThat(letters.countByInterval("", 60)).hasSize(3);
    }

    @Test
    void listsTheSequencesOfOldAndOfDroppedRowsByGroup() {
        letters.add(poison("orders", 1, "billing", "boom", NOON));
        letters.add(poison("orders", 1, "mail", "boom", NOON));
        letters.add(poison("orders", 2, "billing", "boom", NOON.plusSeconds(60)));
        letters.add(refusal("orders", "invalid", NOON));

        assertThat(letters.sequences(DeadLetterChoice.ALL, NOON.plusSeconds(1)))
                .map(each -> each.group() + each.sequences())
                .containsExactlyInAnyOrder("billing[1]", "mail[1]");

        letters.drop(DeadLetterChoice.ofStation("orders"), 7);

        assertThat(letters.sequences(DeadLetterChoice.ALL, DeadLetterSequences.ANY_TIME))
                .isEmpty();
        assertThat(letters.sequencesOfDrop(8)).isEmpty();
        assertThat(letters.sequencesOfDrop(7))
                .map(each -> each.group() + each.sequences().stream().sorted().toList())
                .containsExactlyInAnyOrder("billing[1, 2]", "mail[1]");
    }

    @Test
    void aRowComesBackWholeWithHeadersInOrder() {
        Map<String, List<String>> headers = new LinkedHashMap<>();
        headers.put("z", List.of("1", "2", "1"));
        headers.put("a", List.of("\"ü\""));
        NewDeadLetter letter = new NewDeadLetter(
                "orders",
                2,
                9_000_000_000L,
                8_000_000_000L,
                DeadLetter.Kind.POISON,
                "g",
                "boom",
                10,
                "cam",
                headers,
                new byte[] {0, -1, 7},
                NOON,
                NOON.plusSeconds(1));
        long id = letters.add(letter);
        DeadLetter row = letters.byId(id).orElseThrow();
        assertThat(row.groups()).containsExactly("g");
        assertThat(List.copyOf(row.headers().entrySet())).isEqualTo(List.copyOf(headers.entrySet()));
        assertThat(row.payload()).containsExactly(0, -1, 7);
        assertThat(row.size()).isEqualTo(3);
        assertThat(row.sequence()).isEqualTo(8_000_000_000L);
        assertThat(row.streamId()).isEqualTo(9_000_000_000L);
        assertThat(row.sentAt()).isEqualTo(NOON);
        assertThat(row.firstAt()).isEqualTo(NOON.plusSeconds(1));
        assertThat(letters.byId(id + 1)).isEmpty();
        assertThat(letters.byMessage(9_000_000_000L, 8_000_000_000L))
                .map(DeadLetter::id)
                .contains(id);
        assertThat(letters.byMessage(9_000_000_000L, 1)).isEmpty();
        assertThat(letters.byMessage(1, 8_000_000_000L)).isEmpty();
        List<Long> asked = List.of(1L, 8_000_000_000L);
        assertThat(letters.sequencesOfGroup(9_000_000_000L, "g", asked)).containsExactly(8_000_000_000L);
        assertThat(letters.sequencesOfGroup(9_000_000_000L, "other", asked)).isEmpty();
        letters.drop(DeadLetterChoice.ofIds(List.of(id)), 1);
        assertThat(letters.sequencesOfGroup(9_000_000_000L, "g", asked)).isEmpty();
    }

    @Test
    void whatCameSinceIsReadByIdAndWithoutPayloads() {
        assertThat(letters.newestId()).isZero();
        long first = letters.add(poison("orders", 1, "g", "boom", NOON));
        long second = letters.add(refusal("clicks", "no number", NOON.minusSeconds(9)));
        long third = letters.add(poison("orders", 2, "g", "boom", NOON));
        assertThat(letters.newestId()).isEqualTo(third);
        assertThat(letters.between(first, third, 10)).extracting(DeadLetter::id).containsExactly(second, third);
        assertThat(letters.between(0, second, 10)).extracting(DeadLetter::id).containsExactly(first, second);
        assertThat(letters.between(0, third, 1)).singleElement().satisfies(row -> {
            assertThat(row.id()).isEqualTo(first);
            assertThat(row.groups()).containsExactly("g");
            assertThat(row.payload()).isEmpty();
            assertThat(row.size()).isEqualTo(3);
        });
    }

    @Test
    void theSameMessageAndGroupIsOneRowHoweverOftenWritten() {
        long id = letters.add(poison("orders", 1, "g", "first", NOON));
        assertThat(letters.add(poison("orders", 1, "g", "again", NOON.plusSeconds(5))))
                .isEqualTo(id);
        assertThat(letters.add(poison("orders", 1, "h", "again", NOON.plusSeconds(3))))
                .isEqualTo(id);
        DeadLetter row = letters.byId(id).orElseThrow();
        assertThat(row.groups()).containsExactly("g", "h");
        assertThat(row.reason()).isEqualTo("again");
        assertThat(row.firstAt()).isEqualTo(NOON);
        assertThat(row.lastAt()).isEqualTo(NOON.plusSeconds(5));
        assertThat(letters.add(poison("orders", 2, "g", "", NOON))).isNotEqualTo(id);
    }

    @Test
    void deliveriesOfAllGroupsAndLeadersAreJoinedEachOnce() {
        Delivery first = new Delivery("g", NOON.plusNanos(1), "a::root", Outcome.REFUSED);
        Delivery second = new Delivery("g", NOON.plusNanos(2), "a::root", Outcome.REFUSED);
        Delivery other = new Delivery("h", NOON, "", Outcome.GIVEN_UP);
        Delivery last = new Delivery("g", NOON.plusSeconds(1), "\"ü\"", Outcome.EXPIRED);
        NewDeadLetter letter = poison("orders", 1, "g", "", NOON);
        long id = letters.add(letter.withTrail(List.of(first, second)));
        assertThat(letters.byId(id).orElseThrow().trail()).containsExactly(first, second);
        letters.add(letter);
        letters.add(poison("orders", 1, "h", "", NOON).withTrail(List.of(other)));
        letters.add(letter.withTrail(List.of(second, last)));
        assertThat(letters.byId(id).orElseThrow().trail()).containsExactly(other, first, second, last);
        letters.removeGroups(List.of(new Mark(id, "g")));
        assertThat(letters.byId(id).orElseThrow().trail()).hasSize(4);
    }

    @Test
    void ofEachGroupTheLastDeliveriesAreKept() {
        Delivery other = new Delivery("h", NOON, "", Outcome.GIVEN_UP);
        long id = letters.add(poison("orders", 1, "h", "", NOON).withTrail(List.of(other)));
        for (int i = 1; i <= DeadLetterStore.TRAIL_MAX + 5; i++) {
            Delivery delivery = new Delivery("g", NOON.plusSeconds(i), "", Outcome.EXPIRED);
            letters.add(poison("orders", 1, "g", "", NOON).withTrail(List.of(delivery)));
        }
        assertThat(letters.byId(id).orElseThrow().trail())
                .hasSize(1 + DeadLetterStore.TRAIL_MAX)
                .startsWith(other, new Delivery("g", NOON.plusSeconds(6), "", Outcome.EXPIRED));
    }

    @Test
    void aMessageThatIsToldTwiceAtOnceHasOneRow() {
        long known = letters.add(poison("orders", 2, "g", "boom", NOON));
        List<Long> ids = letters.addAll(List.of(
                poison("orders", 1, "g", "boom", NOON),
                refusal("orders", "bad", NOON),
                poison("orders", 2, "h", "", NOON),
                poison("orders", 1, "h", "", NOON)));
        assertThat(ids).hasSize(4).endsWith(known, ids.getFirst());
        assertThat(letters.byId(ids.get(1)).orElseThrow().reason()).isEqualTo("bad");
        assertThat(letters.countByStation()).isEqualTo(Map.of("orders", 3L));
        assertThat(letters.countByGroup("orders")).isEqualTo(Map.of("g", 2L, "h", 2L));
        letters.drop(DeadLetterChoice.ofIds(List.of(known)), 1);
        assertThat(letters.countByGroup()).isEqualTo(Map.of("orders", Map.of("g", 1L, "h", 1L)));
    }

    @Test
    void schemaRefusalsAreAlwaysNewRows() {
        assertThat(letters.addAll(List.of(refusal("orders", "bad", NOON), refusal("orders", "bad", NOON))))
                .doesNotHaveDuplicates()
                .hasSize(2);
    }

    @Test
    void aLaterWordWithoutAReasonKeepsTheOneThatIsKnown() {
        long id = letters.add(poison("orders", 1, "g", "boom", NOON));
        int deliveries = letters.byId(id).orElseThrow().deliveries();
        letters.add(poison("orders", 1, "h", NewDeadLetter.NO_REASON, NOON));
        letters.add(poison("orders", 1, "h", "", NOON));
        assertThat(letters.byId(id).orElseThrow().reason()).isEqualTo("boom");
        assertThat(letters.byId(id).orElseThrow().deliveries()).isEqualTo(deliveries);
    }

    @Test
    void aRowGoesWithItsLastGroup() {
        long one = letters.add(poison("orders", 1, "g", "", NOON));
        letters.add(poison("orders", 1, "h", "", NOON));
        long two = letters.add(poison("orders", 2, "g", "", NOON));
        assertThat(letters.removeGroups(List.of(new Mark(one, "nobody"), new Mark(99, "g"), new Mark(one, "no\0"))))
                .isZero();
        assertThat(letters.removeGroups(List.of(new Mark(one, "g"), new Mark(two, "g"), new Mark(one, "g"))))
                .isEqualTo(2);
        assertThat(letters.byId(one).orElseThrow().groups()).containsExactly("h");
        assertThat(letters.byId(two)).isEmpty();
        assertThat(letters.removeGroups(List.of(new Mark(one, "h")))).isEqualTo(1);
        assertThat(letters.byId(one)).isEmpty();
        assertThat(letters.removeGroups(List.of())).isZero();
    }

    @Test
    void aGroupLeavesAllRowsOfItsStation() {
        long shared = letters.add(poison("orders", 1, "g", "", NOON));
        letters.add(poison("orders", 1, "h", "", NOON));
        letters.add(poison("orders", 2, "g", "", NOON));
        letters.add(poison("other", 3, "g", "", NOON));
        assertThat(letters.removeGroup("orders", "g")).isEqualTo(2);
        assertThat(letters.byId(shared).orElseThrow().groups()).containsExactly("h");
        assertThat(letters.countByStation()).isEqualTo(Map.of("orders", 1L, "other", 1L));
    }

    @Test
    void listsAreNewestFirstFilteredAndCutShort() {
        for (int i = 1; i <= 3; i++) {
            letters.add(poison("orders", i, "g", "", NOON.plusSeconds(i)));
        }
        letters.add(poison("other", 9, "g", "", NOON));
        letters.add(refusal("orders", "bad", NOON));
        List<DeadLetter> list = letters.list(Filter.ofStation("orders", 3, 2));
        assertThat(list).extracting(DeadLetter::sequence).containsExactly(3L, 2L, 1L);
        assertThat(list.getFirst().payload()).hasSize(2);
        assertThat(list.getFirst().size()).isEqualTo(3);
        assertThat(letters.list(Filter.ofAll(100, 0))).hasSize(5);
        DeadLetterChoice schema =
                DeadLetterChoice.ofStation("orders").ofPartition(1).ofKind(DeadLetter.Kind.SCHEMA);
        assertThat(letters.list(new Filter(schema, null, 10, 0)))
                .extracting(DeadLetter::reason)
                .containsExactly("bad");
        assertThatThrownBy(() -> Filter.ofAll(0, 0)).hasMessageContaining("between 1 and 10,000");
    }

    @Test
    void countsAndCausesSumUp() {
        letters.add(poison("orders", 1, "g", "boom", NOON));
        letters.add(poison("orders", 1, "h", "boom", NOON));
        long second = letters.add(poison("orders", 2, "g", "boom", NOON.plusSeconds(1)));
        letters.add(poison("orders", 3, "g", "other: reason", NOON));
        letters.add(poison("elsewhere", 4, "g", "boom", NOON));
        assertThat(letters.countByStation()).isEqualTo(Map.of("orders", 3L, "elsewhere", 1L));
        assertThat(letters.countByGroup()).containsEntry("orders", letters.countByGroup("orders"));
        assertThat(letters.countByGroup("orders")).isEqualTo(Map.of("g", 3L, "h", 1L));
        List<Cause> causes = letters.causes("orders");
        assertThat(causes).extracting(Cause::cause).containsExactly("boom", "other: reason");
        assertThat(causes.getFirst().count()).isEqualTo(2);
        assertThat(causes.getFirst().newest()).isEqualTo(second);
        assertThat(causes.getFirst().groups()).containsExactly("g");
        assertThat(causes.getFirst().lastAt()).isEqualTo(NOON.plusSeconds(1));
        assertThat(letters.causes("")).extracting(Cause::station).containsExactly("orders", "elsewhere", "orders");
    }

    @Test
    void newestIdsAreLimitedForEachCauseAndSkipDroppedRows() {
        long newest = letters.add(poison("orders", 1, "g", "boom", NOON.plusSeconds(2)));
        letters.add(poison("orders", 2, "g", "boom", NOON));
        long second = letters.add(poison("orders", 3, "g", "boom", NOON));
        long dropped = letters.add(poison("orders", 4, "g", "boom", NOON.plusSeconds(3)));
        long elsewhere = letters.add(poison("elsewhere", 5, "g", "boom", NOON));
        long noReason = letters.add(poison("orders", 6, "g", "", NOON));
        letters.drop(DeadLetterChoice.ofIds(List.of(dropped)), 1);
        List<Cause> causes = letters.causes("");
        Map<Cause, List<Long>> ids = letters.newestIds(causes, 2);
        assertThat(causes.stream().map(ids::get))
                .containsExactly(List.of(newest, second), List.of(elsewhere), List.of(noReason));
        assertThat(letters.newestIds(List.of(), 2)).isEmpty();
    }

    @Test
    void countsFollowEveryChange() {
        long one = letters.add(poison("orders", 1, "g", "boom", NOON));
        letters.add(poison("orders", 1, "g", "crash", NOON));
        letters.add(poison("orders", 2, "g", "crash", NOON));
        assertThat(letters.causes("orders")).extracting(Cause::cause).containsExactly("crash");
        letters.removeDroppedBefore(NOON);
        letters.remove(DeadLetterChoice.ofIds(List.of(one)));
        assertThat(letters.countByStation()).isEqualTo(Map.of("orders", 1L));
        letters.removeDroppedBefore(NOON);
        assertThat(letters.countByStation()).isEqualTo(Map.of("orders", 1L));
        letters.removeStation("orders", 0);
        assertThat(letters.countByStation()).isEmpty();
        assertThat(letters.causes("")).isEmpty();
    }

    @Test
    void numbersAndIdsDoNotMakeACause() {
        String[] alike = {
            "order 4711 of 2f6c1f0e-91aa-4a3e-b1d7-0a9c7d3f1e55: no customer c_17 at 10.0.0.1:8080",
            "order 9 of 01234567-91aa-4a3e-b1d7-0a9c7d3f1e00: no customer c_9 at 10.2.0.1:80"
        };
        letters.add(poison("orders", 1, "g", alike[0], NOON));
        letters.add(poison("orders", 2, "g", alike[1], NOON));
        letters.add(poison("orders", 3, "g", "schema v4 is not utf8", NOON));
        assertThat(letters.causes("orders"))
                .extracting(Cause::cause)
                .containsExactly("order # of #: no customer c_# at #", "schema v4 is not utf8");
        DeadLetterChoice cause =
                new DeadLetterChoice(Set.of(), "orders", 0, null, "", "order # of #: no customer c_# at #", "");
        assertThat(letters.count(cause, NOON)).isEqualTo(2);
    }

    @Test
    void longReasonsCountByTheirBeginning() {
        String same = "ä".repeat(200);
        letters.add(poison("orders", 1, "g", same + "x".repeat(10_000), NOON));
        letters.add(poison("orders", 2, "g", same + "y", NOON));
        assertThat(letters.causes("orders")).singleElement().satisfies(cause -> {
            assertThat(cause.cause()).isEqualTo(same);
            assertThat(cause.count()).isEqualTo(2);
        });
    }

    @Test
    void aListGoesOnBehindItsLastRow() {
        for (int i = 1; i <= 5; i++) {
            letters.add(poison("orders", i, "g", "", NOON));
        }
        letters.add(poison("orders", 6, "g", "", NOON.plusSeconds(1)));
        List<Long> seen = new ArrayList<>();
        DeadLetterStore.Place below = null;
        for (int page = 0; page < 4; page++) {
            List<DeadLetter> rows = letters.list(new Filter(DeadLetterChoice.ALL, below, 2, 0));
            rows.forEach(row -> seen.add(row.sequence()));
            below = rows.isEmpty() ? below : DeadLetterStore.Place.of(rows.getLast());
        }
        assertThat(seen).containsExactly(6L, 5L, 4L, 3L, 2L, 1L);
    }

    @Test
    void lettersAreFoundByGroupAndText() {
        letters.add(poison("orders", 1, "g", "No such Customer", NOON));
        letters.add(poison("orders", 2, "h", "", NOON));
        assertThat(found("h", "")).containsExactly(2L);
        assertThat(found("", "such customer")).containsExactly(1L);
        assertThat(found("", "\u0001")).as("in the payload").containsExactly(2L, 1L);
        assertThat(found("", "nowhere")).isEmpty();
    }

    /// Of letters, long and short, whose texts differ in case, in their bytes beyond ASCII and in where they are.
    @Test
    void aTextIsFoundWhereverItStandsPageByPage() {
        String filling = IntStream.range(0, 3_000).mapToObj(Integer::toString).collect(Collectors.joining(" "));
        List<String> payloads = List.of("", "ab", "{\"Total\":1}", "größer als Total", filling + "Total", filling);
        for (String payload : payloads) {
            NewDeadLetter like = poison("orders", payloads.indexOf(payload), "g", "", NOON);
            letters.add(new NewDeadLetter(
                    like.station(),
                    like.partition(),
                    like.streamId(),
                    like.sequence(),
                    like.kind(),
                    like.group(),
                    payload.isEmpty() ? "sub-TOTAL is größer" : "",
                    like.deliveries(),
                    like.producer(),
                    like.headers(),
                    payload.getBytes(StandardCharsets.UTF_8),
                    like.sentAt(),
                    like.at()));
        }
        assertThat(found("", "Total")).containsExactly(4L, 3L, 2L, 0L);
        assertThat(found("", "total")).containsExactly(4L, 3L, 2L, 0L);
        assertThat(found("", "größer")).containsExactly(3L, 0L);
        assertThat(found("", "ßö")).isEmpty();
        assertThat(found("", "2998 2999")).containsExactly(5L, 4L);
        assertThat(found("", "b")).containsExactly(1L, 0L);
        DeadLetterChoice total = DeadLetterChoice.of(Set.of(), "orders", "", null, "Total");
        DeadLetter second = letters.list(new Filter(total, null, 2, 0)).getLast();
        assertThat(letters.list(new Filter(total, DeadLetterStore.Place.of(second), 9, 0)))
                .extracting(DeadLetter::sequence)
                .containsExactly(2L, 0L);
    }

    /// The embedded server has the locale C, in which PostgreSQL knows the cases of ASCII only.
    @Test
    void aTextIsFoundInAnyCaseAndSpelling() {
        List<String> texts = List.of(
                "Ошибка: ΟΔΟΣ İzmir",
                "Hauptstraße in Sa\u0303o Paulo",
                "{\"to\":\"\\u0141\\u00F3d\\u017a\",\"url\":\"http:\\/\\/a?b\\u0026c\"}",
                "\u0016\u0010 (a.*b)");
        for (String text : texts) {
            long sequence = texts.indexOf(text);
            letters.add(poison("orders", sequence, "g", text, NOON));
            NewDeadLetter like = poison("orders", 10 + sequence, "g", "", NOON);
            letters.add(new NewDeadLetter(
                    like.station(),
                    like.partition(),
                    like.streamId(),
                    like.sequence(),
                    like.kind(),
                    like.group(),
                    "",
                    like.deliveries(),
                    like.producer(),
                    like.headers(),
                    (text + '\0').getBytes(StandardCharsets.UTF_8),
                    like.sentAt(),
                    like.at()));
        }
        assertThat(found("", "оШИБКА: οδος izmir")).containsExactly(10L, 0L);
        assertThat(found("", "HAUPTSTRASSE IN SÃO")).containsExactly(11L, 1L);
        assertThat(found("", "łÓDŹ")).containsExactly(12L, 2L);
        assertThat(found("", "HTTP://A?B&C")).containsExactly(12L, 2L);
        assertThat(found("", "A.*B")).containsExactly(13L, 3L);
        assertThat(found("", "a\u0002")).as("not between the halves of bytes").isEmpty();
        assertThat(found("", "Ошибка: ΟΔΟ İzmir")).isEmpty();
    }

    @Test
    void aLetterIsFoundByWhatItsLastReasonSaysAndItsPlaceIsThatOfItsLastFailure() {
        letters.add(poison("orders", 1, "g", "no customer", NOON));
        letters.add(poison("orders", 2, "g", "no customer", NOON.plusSeconds(1)));
        letters.add(poison("orders", 1, "h", "", NOON.plusSeconds(2)));
        assertThat(found("", "customer")).containsExactly(1L, 2L);
        letters.add(poison("orders", 1, "h", "no address", NOON.plusSeconds(3)));
        assertThat(found("", "customer")).containsExactly(2L);
        assertThat(found("", "address")).containsExactly(1L);
    }

    private List<Long> found(String group, String text) {
        DeadLetterChoice which = new DeadLetterChoice(Set.of(), "", 0, null, group, null, text);
        return letters.list(new Filter(which, null, 10, 0)).stream()
                .map(DeadLetter::sequence)
                .toList();
    }

    @Test
    void droppedLettersComeBackUnlessTheirMessageFailedAnew() {
        long one = letters.add(poison("orders", 1, "g", "", NOON));
        letters.add(poison("orders", 2, "g", "", NOON));
        letters.add(refusal("orders", "bad", NOON));
        assertThat(letters.drop(DeadLetterChoice.ofStation("orders"), 7)).isEqualTo(3);
        assertThat(letters.byId(one)).isEmpty();
        assertThat(letters.countByStation()).isEmpty();
        assertThat(letters.countByGroup("orders")).isEmpty();
        long anew = letters.add(poison("orders", 2, "h", "", NOON));
        assertThat(letters.byId(anew).orElseThrow().groups()).containsExactly("h");
        assertThat(letters.giveBack(8)).isZero();
        assertThat(letters.giveBack(7)).isEqualTo(2);
        assertThat(letters.byId(one)).isPresent();
        assertThat(letters.countByStation()).isEqualTo(Map.of("orders", 3L));
        assertThat(letters.removeDroppedBefore(Instant.now().plusSeconds(3600))).isEqualTo(1);
    }

    @Test
    void removalTouchesOnlyWhatMatches() {
        long one = letters.add(poison("orders", 1, "g", "", NOON));
        long two = letters.add(poison("orders", 2, "g", "", NOON));
        long three = letters.add(refusal("orders", "", NOON));
        DeadLetterChoice both = DeadLetterChoice.ofIds(List.of(one, three));
        assertThat(letters.remove(new DeadLetterChoice(both.ids(), "other", 0, null, "", null, "")))
                .isZero();
        assertThat(letters.remove(both.ofKind(DeadLetter.Kind.POISON))).isEqualTo(1);
        assertThat(letters.remove(DeadLetterChoice.ofIds(List.of()))).isZero();
        assertThat(letters.remove(DeadLetterChoice.ofIds(List.of(one, two, 999L))))
                .isEqualTo(1);
        assertThat(letters.removeStation("orders", 2)).isZero();
        assertThat(letters.removeStation("orders", 0)).isEqualTo(1);
        letters.add(poison("orders", 5, "g", "", NOON));
        assertThat(letters.removeBefore(NOON)).isZero();
        assertThat(letters.removeBefore(NOON.plusMillis(1))).isEqualTo(1);
    }

    @Test
    void lettersAreFoundByTheirStreamAndTellTheirStation() {
        long one = letters.add(poison("orders", 1, "g", "", NOON));
        long two = letters.add(refusal("bills", "", NOON));
        assertThat(letters.stations(List.of(one, two, 999L))).isEqualTo(Map.of(one, "orders", two, "bills"));
        long stream = letters.byId(one).orElseThrow().streamId();
        assertThat(letters.removeStreams(List.of(0L, 1L))).isZero();
        assertThat(letters.removeStreams(List.of(stream))).isEqualTo(1);
        assertThat(letters.stations(List.of(one, two))).containsOnlyKeys(two);
    }

    @Test
    void textsWithNulAreStored() {
        long id = letters.add(new NewDeadLetter(
                "orders",
                1,
                1,
                1,
                DeadLetter.Kind.POISON,
                "g",
                "bro\0ken",
                1,
                "p\0",
                Map.of("k", List.of("v\0")),
                new byte[1],
                Instant.EPOCH,
                NOON));
        assertThat(letters.byId(id).orElseThrow().reason()).startsWith("bro").endsWith("ken");
    }

    @Test
    void headersAreStoredWithoutLoss() {
        Map<String, List<String>> headers = Map.of(
                "\0nul",
                List.of("\0", "\\u0000", "\\\0"),
                "unpaired\udce9",
                List.of("\udcff", "\ud83d", "\ud83d\ude82"),
                "n".repeat(60_000),
                List.of("東京", ""));
        long id = letters.add(new NewDeadLetter(
                "orders", 1, 1, 1, DeadLetter.Kind.POISON, "g", "", 1, "p", headers, new byte[1], Instant.EPOCH, NOON));
        assertThat(letters.byId(id).orElseThrow().headers()).isEqualTo(headers);
    }

    @Test
    void aLetterLeavesOnceForTheSameWish() {
        long one = letters.add(poison("orders", 1, "g", "", NOON));
        long two = letters.add(poison("orders", 2, "g", "", NOON));
        Instant wish = Instant.now().minusSeconds(3600);
        Predicate<DeadLetter> whole = letter -> letter.id() == one && letter.payload().length == 3;
        assertThat(resend(one, wish, whole)).isEqualTo(Resending.SENT);
        assertThat(resend(one, wish, _ -> true)).isEqualTo(Resending.MARKED_BEFORE);
        assertThat(resend(999, wish, _ -> true)).isEqualTo(Resending.GONE);
        assertThat(resend(two, wish, _ -> false)).isEqualTo(Resending.UNSENT);
        assertThat(resend(two, wish, _ -> true)).isEqualTo(Resending.SENT);
        Instant later = Instant.now().plusSeconds(3600);
        assertThat(resend(one, later, _ -> true)).isEqualTo(Resending.SENT);
        assertThat(letters.byId(one).orElseThrow().resent().times()).isEqualTo(2);
        assertThat(letters.byId(two).orElseThrow().resent().times()).isEqualTo(1);
    }

    private Resending resend(long id, Instant since, Predicate<DeadLetter> send) {
        return letters.resend(List.of(id), since, send).get(id);
    }

    @Test
    void aMendedLetterLeavesWithItsNewPayloadAndKeepsTheOldOne() {
        long one = letters.add(poison("orders", 1, "g", "", NOON));
        long two = letters.add(poison("orders", 2, "g", "", NOON));
        letters.mend(Map.of(one, new byte[100_000]));
        List<Integer> sizes = new ArrayList<>();
        Instant wish = Instant.now().minusSeconds(3600);
        assertThat(letters.resend(List.of(two, 999L, one), wish, letter -> sizes.add(letter.payload().length)))
                .containsExactly(
                        Map.entry(two, Resending.SENT),
                        Map.entry(999L, Resending.GONE),
                        Map.entry(one, Resending.SENT));
        assertThat(sizes).containsExactlyInAnyOrder(3, 100_000);
        assertThat(letters.byId(one).orElseThrow().payload()).hasSize(3);
        Map<Long, byte[]> back = new HashMap<>();
        back.put(one, null);
        letters.mend(back);
        letters.resend(List.of(one), Instant.now().plusSeconds(3600), letter -> sizes.add(letter.payload().length));
        assertThat(sizes.getLast()).isEqualTo(3);
    }

    @Test
    void whoDiesOverALetterLeavesItUnmarked() {
        long id = letters.add(poison("orders", 1, "g", "", NOON));
        Instant wish = Instant.now().minusSeconds(3600);
        assertThatThrownBy(() -> resend(id, wish, _ -> {
                    throw new IllegalStateException("killed");
                }))
                .hasMessage("killed");
        assertThat(resend(id, wish, _ -> true)).isEqualTo(Resending.SENT);
    }

    @Test
    void whatCanBeResentIsFoundByTheIdUpToATime() {
        long one = letters.add(poison("orders", 1, "g", "", NOON));
        letters.add(poison("other", 9, "g", "", NOON));
        letters.add(refusal("orders", "not a number", NOON));
        long two = letters.add(poison("orders", 2, "g", "", NOON));
        letters.add(poison("orders", 3, "g", "", NOON.plusSeconds(1)));
        DeadLetterChoice which = DeadLetterChoice.ofStation("orders").ofKind(DeadLetter.Kind.POISON);
        assertThat(letters.count(which, NOON)).isEqualTo(2);
        assertThat(letters.ids(which, NOON, 0, 9)).containsExactly(one, two);
        assertThat(letters.ids(which, NOON, one, 9)).containsExactly(two);
        assertThat(letters.ids(which, NOON, 0, 1)).containsExactly(one);
    }
}
