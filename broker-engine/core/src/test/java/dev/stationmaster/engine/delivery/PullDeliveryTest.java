package dev.stationmaster.engine.delivery;

import static dev.stationmaster.metadata.NewDeadLetter.NO_REASON;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.consumer.ConsumerProgress;
import dev.stationmaster.engine.consumer.DispositionRanges;
import dev.stationmaster.engine.jsapi.RequestBody;
import dev.stationmaster.engine.jsapi.StreamConfigJson;
import dev.stationmaster.engine.message.Disposition;
import dev.stationmaster.engine.message.Feature;
import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.replication.CommandCodec;
import dev.stationmaster.engine.replication.PartitionCommand;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PullDeliveryTest {
    private final DeliveryWorld world = new DeliveryWorld().stream("S", "s.>");

    private Message only(String inbox) {
        List<Message> messages = world.messages(inbox);
        assertThat(messages).hasSize(1);
        return messages.getFirst();
    }

    @Test
    void deliversABatchAndCountsDownPending() {
        world.consumer("S", "d", "");
        world.store("S", "s.a", 3);
        world.pull("S", "d", "I", "{\"batch\":5,\"expires\":1000000000}");
        assertThat(world.got("I")).isEqualTo("#1*1(2), #2*1(1), #3*1(0)");
        world.group.advance(999);
        assertThat(world.got("I")).isEmpty();
        world.group.advance(2);
        assertThat(world.got("I")).isEqualTo("408 Request Timeout");
    }

    @Test
    void steadyAcksShareARecordEvery100Milliseconds() {
        world.consumer("S", "d", "");
        world.store("S", "s.a", 100);
        world.pull("S", "d", "I", "100");

        for (Message message : world.messages("I")) {
            world.ack(message, "+ACK");
            world.group.advance(10);
        }
        world.group.advance(100);

        assertThat(world.group.applied)
                .filteredOn(PartitionCommand.Progress.class::isInstance)
                .hasSizeBetween(10, 12)
                .flatMap(record ->
                        ((PartitionCommand.Progress) record).progress().settled())
                .anyMatch(range -> range.last() == 100);
    }

    @Test
    void belowFeatureLevel4AResetMovesTheConsumer() {
        world.consumer("S", "d", "");
        world.store("S", "s.a", 3);
        assertThat(world.call("$JS.API.CONSUMER.RESET.S.d", "{\"seq\":5}").toString())
                .contains("requires feature level 4");
        world.call("$JS.API.CONSUMER.RESET.S.d", "{\"seq\":3}");
        assertThat(world.group.applied).noneMatch(PartitionCommand.ResetConsumer.class::isInstance);
        world.pull("S", "d", "I", "");
        assertThat(world.got("I")).isEqualTo("#3*1(0)");
    }

    @Test
    void saysHowMuchWasLeftWhenAPullExpires() {
        world.consumer("S", "d", "");
        world.pull("S", "d", "I", "{\"batch\":5,\"max_bytes\":1000,\"expires\":1000000000}");
        world.group.advance(1001);
        Message status = world.router.take("I").getFirst().message();
        assertThat(new String(status.headers()))
                .isEqualTo(
                        "NATS/1.0 408 Request Timeout\r\nNats-Pending-Messages: 5\r\nNats-Pending-Bytes: 1000\r\n\r\n");
        assertThat(status.subject()).isEqualTo("I");
        assertThat(status.reply()).isEmpty();
    }

    @Test
    void endsAPullThatHasExpiredBeforeItCame() {
        world.consumer("S", "d", "");
        world.pull("S", "d", "I", "{\"batch\":5,\"expires\":-5000000000}");
        assertThat(world.got("I")).isEqualTo("408 Request Timeout");
        world.store("S", "s.a", 1);
        world.pull("S", "d", "I", "{\"expires\":-1,\"no_wait\":true}");
        assertThat(world.got("I")).isEqualTo("408 Request Timeout");
        world.pull("S", "d", "I", "{\"no_wait\":true}");
        assertThat(world.got("I")).isEqualTo("#1*1(0)");
    }

    @Test
    void answersNoWaitAtOnce() {
        world.consumer("S", "d", "");
        world.pull("S", "d", "I", "{\"batch\":5,\"no_wait\":true}");
        assertThat(world.got("I")).isEqualTo("404 No Messages");
        world.store("S", "s.a", 2);
        world.pull("S", "d", "I", "{\"batch\":5,\"no_wait\":true}");
        assertThat(world.got("I")).isEqualTo("#1*1(1), #2*1(0), 408 Request Timeout");
    }

    @Test
    void noWaitWithExpiryWaitsForTheFirstMessageOnly() {
        world.consumer("S", "d", "");
        world.pull("S", "d", "I", "{\"batch\":5,\"no_wait\":true,\"expires\":5000000000}");
        world.group.advance(1000);
        assertThat(world.got("I")).isEmpty();
        world.store("S", "s.a", 1);
        assertThat(world.got("I")).isEqualTo("#1*1(0), 408 Request Timeout");
    }

    @Test
    void servesWaitingPullsInRotation() {
        world.consumer("S", "d", "");
        world.pull("S", "d", "A", "{\"batch\":2}");
        world.pull("S", "d", "B", "{\"batch\":2}");
        world.store("S", "s.a", 4);
        assertThat(world.got("A")).isEqualTo("#1*1(0), #3*1(0)");
        assertThat(world.got("B")).isEqualTo("#2*1(0), #4*1(0)");
    }

    @Test
    void sendsHeartbeatsWhileAPullWaits() {
        world.consumer("S", "d", "");
        world.pull("S", "d", "I", "{\"batch\":1,\"expires\":1000000000,\"idle_heartbeat\":400000000}");
        world.group.advance(1001);
        assertThat(world.got("I")).isEqualTo("100 Idle Heartbeat, 100 Idle Heartbeat, 408 Request Timeout");
    }

    @Test
    void refusesPullsThatCannotBeServed() {
        world.consumer("S", "d", "\"max_batch\":10,\"max_expires\":5000000000,\"max_bytes\":100,\"max_waiting\":1");
        world.pull("S", "d", "J", "{\"batch\":1,\"no_wait\":true,\"idle_heartbeat\":1000000}");
        assertThat(world.got("J")).isEqualTo("400 Bad Request - heartbeat value too large");
        world.pull("S", "d", "I", "{\"batch\":1,\"expires\":1000,\"idle_heartbeat\":600}");
        world.pull("S", "d", "I", "{\"batch\":11}");
        world.pull("S", "d", "I", "{\"expires\":5000000001}");
        world.pull("S", "d", "I", "{\"max_bytes\":101}");
        world.pull("S", "d", "I", "{\"batch\":\"x\"}");
        world.pull("S", "d", "J", "");
        world.pull("S", "d", "I", "");
        assertThat(world.got("I"))
                .isEqualTo("400 Bad Request - heartbeat value too large, 409 Exceeded MaxRequestBatch of 10, "
                        + "409 Exceeded MaxRequestExpires of 5s, 409 Exceeded MaxRequestMaxBytes of 100, "
                        + "400 Bad Request - invalid JSON, 409 Exceeded MaxWaiting");
    }

    @Test
    void dropsPullsThatNobodyListensToBeforeSpendingAMessage() {
        world.consumer("S", "d", "");
        world.pull("S", "d", "gone", "{\"batch\":10}");
        world.pull("S", "d", "here", "{\"batch\":1}");
        world.router.deaf.add("gone");
        world.group.advance(300);
        world.store("S", "s.a", 1);
        assertThat(world.got("here")).isEqualTo("#1*1(0)");
        assertThat(world.info("S", "d").get("num_waiting").asInt()).isZero();
    }

    @Test
    void endsAPullWhoseNextMessageDoesNotFit() {
        world.consumer("S", "d", "");
        world.store("S", "s.a", 1);
        world.pull("S", "d", "I", "{\"batch\":2,\"max_bytes\":10}");
        assertThat(world.got("I")).isEqualTo("409 Message Size Exceeds MaxBytes");
    }

    @Test
    void redeliversAfterAckWaitBeforeNewMessagesAscending() {
        world.consumer("S", "d", "\"ack_wait\":1000000000");
        world.store("S", "s.a", 3);
        world.pull("S", "d", "I", "{\"batch\":2}");
        assertThat(world.got("I")).isEqualTo("#1*1(2), #2*1(1)");
        world.group.advance(1010);
        world.pull("S", "d", "I", "{\"batch\":3}");
        assertThat(world.got("I")).isEqualTo("#1*2(1), #2*2(1), #3*1(0)");
        assertThat(world.info("S", "d").get("num_redelivered").asInt()).isEqualTo(2);
    }

    @Test
    void neverRedeliversWhatWasAcked() {
        world.consumer("S", "d", "\"ack_wait\":1000000000");
        world.store("S", "s.a", 2);
        world.pull("S", "d", "I", "2");
        List<Message> got = world.messages("I");
        world.ack(got.get(0), "+ACK");
        world.ack(got.get(1), "");
        world.group.advance(5000);
        world.pull("S", "d", "I", "{\"no_wait\":true}");
        assertThat(world.got("I")).isEqualTo("404 No Messages");
        assertThat(world.info("S", "d").get("ack_floor").get("stream_seq").asLong())
                .isEqualTo(2);
    }

    @Test
    void naksAtOnceAndAfterADelay() {
        world.consumer("S", "d", "");
        world.store("S", "s.a", 2);
        world.pull("S", "d", "I", "2");
        List<Message> got = world.messages("I");
        world.ack(got.get(0), "-NAK");
        world.ack(got.get(1), "-NAK {\"delay\": 1500000000}");
        world.pull("S", "d", "I", "{\"batch\":5}");
        assertThat(world.got("I")).isEqualTo("#1*2(0)");
        world.group.advance(1490);
        assertThat(world.got("I")).isEmpty();
        world.group.advance(20);
        assertThat(world.got("I")).isEqualTo("#2*2(0)");
    }

    @Test
    void inProgressRestartsTheAckWait() {
        world.consumer("S", "d", "\"ack_wait\":1000000000");
        world.store("S", "s.a", 1);
        world.pull("S", "d", "I", "1");
        Message got = only("I");
        world.group.advance(800);
        world.ack(got, "+WPI");
        world.pull("S", "d", "I", "1");
        world.group.advance(800);
        assertThat(world.got("I")).isEmpty();
        world.group.advance(210);
        assertThat(world.got("I")).isEqualTo("#1*2(0)");
    }

    @Test
    void nextAcksAndPulls() {
        world.consumer("S", "d", "");
        world.store("S", "s.a", 3);
        world.pull("S", "d", "I", "1");
        world.send(only("I").reply(), "J", "+NXT {\"batch\":2}");
        assertThat(world.got("J")).isEqualTo("#2*1(1), #3*1(0)");
        assertThat(world.info("S", "d").get("num_ack_pending").asInt()).isEqualTo(2);
    }

    @Test
    void answersADoubleAckOnlyWhenItsRecordIsApplied() {
        world.consumer("S", "d", "");
        world.store("S", "s.a", 1);
        world.pull("S", "d", "I", "1");
        Message got = only("I");
        world.desk.onRequest(new dev.stationmaster.engine.group.GroupRequest(
                new Message(got.reply(), "A", new byte[0], "+ACK".getBytes()), DeliveryWorld.CLIENT));
        assertThat(world.router.take("A")).isEmpty();
        world.group.run();
        assertThat(world.router.take("A")).hasSize(1);
        assertThat(world.group.partitions.get("S").consumers.get("d").pending).isEmpty();
    }

    @Test
    void aDoubleAckIsFlushedAlsoWhenAPlainOneCameBefore() {
        world.consumer("S", "d", "");
        world.store("S", "s.a", 1);
        world.pull("S", "d", "I", "1");
        Message got = only("I");
        world.ack(got, "+ACK");
        world.group.advance(100);
        assertThat(world.group.unflushed).hasSize(1).contains(world.group.applied.getLast());
        world.send(got.reply(), "A", "+ACK");
        assertThat(world.router.take("A")).hasSize(1);
        assertThat(world.group.unflushed).hasSize(1).doesNotContain(world.group.applied.getLast());
    }

    @Test
    void exhaustedMessagesBecomeDeadLettersAlsoWhenNobodyPulls() {
        world.consumer("S", "d", "\"ack_wait\":1000000000,\"max_deliver\":2");
        world.store("S", "s.a", 1);
        world.pull("S", "d", "I", "1");
        world.group.advance(1010);
        world.pull("S", "d", "I", "1");
        assertThat(world.got("I")).isEqualTo("#1*1(0), #1*2(0)");
        world.group.advance(1990);
        assertThat(world.deadLetters).containsExactly("d#1*2");
        world.pull("S", "d", "I", "{\"no_wait\":true}");
        assertThat(world.got("I")).isEqualTo("404 No Messages");
        world.group.advance(5000);
        assertThat(world.deadLetters).hasSize(1);
    }

    @Test
    void theLastAllowedDeliveryWaitsForItsRecord() {
        world.consumer("S", "d", "\"max_deliver\":1");
        world.store("S", "s.a", 1);
        world.desk.onRequest(new dev.stationmaster.engine.group.GroupRequest(
                new Message(
                        "$JS.API.CONSUMER.MSG.NEXT.S.d", "I", new byte[0], "{\"batch\":2,\"no_wait\":true}".getBytes()),
                DeliveryWorld.CLIENT));
        assertThat(world.router.take("I")).isEmpty();
        world.group.run();
        assertThat(world.got("I")).isEqualTo("#1*1(0), 408 Request Timeout");
    }

    @Test
    void aDeadLetterIsBroughtAgainUntilItIsKnownWhatItsStreamIsFor() {
        world.consumer("S", "d", "\"ack_wait\":1000000000,\"max_deliver\":1");
        world.stream("gone", "gone").consumer("gone", "d", "\"ack_wait\":1000000000,\"max_deliver\":1");
        world.store("S", "s.a", 1);
        world.store("gone", "gone", 1);
        world.pull("S", "d", "I", "1");
        world.pull("gone", "d", "I", "1");
        world.unnamed = true;
        world.group.advance(5000);
        assertThat(world.deadLetters).isEmpty();
        world.unnamed = false;
        world.group.partitions.remove("gone");
        world.group.advance(1010);
        assertThat(world.deadLetters).containsExactly("d#1*1");
        world.group.advance(5000);
        assertThat(world.deadLetters).hasSize(1);
    }

    @Test
    void termSettles() {
        world.consumer("S", "d", "");
        world.store("S", "s.a", 1);
        world.pull("S", "d", "I", "1");
        world.ack(only("I"), "+TERM");
        world.group.advance(30);
        assertThat(world.group.partitions.get("S").consumers.get("d").pending).isEmpty();
        assertThat(world.deadLetters).isEmpty();
    }

    @Test
    void whatAGroupOfAStationGivesUpBecomesADeadLetterWithTheReasonThatFollows() {
        world.stream("st$1", "st.>");
        world.consumer("st$1", "g", "\"ack_wait\":1000000000");
        world.store("st$1", "st.a", 4);
        world.pull("st$1", "g", "I", "4");
        world.messages("I");
        world.group.advance(1010);
        world.pull("st$1", "g", "I", "4");
        List<Message> got = world.messages("I");
        assertThat(got).hasSize(4);
        got.forEach(message -> {
            if (!message.reply().contains(".2.4.")) {
                world.ack(message, "+TERM");
            }
        });
        world.group.advance(100);
        assertThat(world.deadLetters).isEmpty();
        assertThat(world.info("st$1", "g").get("num_ack_pending").asInt()).isEqualTo(1);
        String reason = "{\"consumer\":\"g\",\"seq\":%d,\"error\":\"%s\"}";
        world.send("$SM.LEADER.GIVENUP.st$1", "", reason.formatted(1, "bad"));
        world.send("$SM.LEADER.GIVENUP.st$1", "", reason.formatted(4, "without a word before"));
        world.group.advance(100);
        assertThat(world.deadLetters).containsExactly("g#1*2 bad", "g#4*2 without a word before");
        world.group.advance(1000);
        assertThat(world.deadLetters)
                .endsWith("g#2*2 " + NO_REASON, "g#3*2 " + NO_REASON)
                .hasSize(4);
        world.send("$SM.LEADER.GIVENUP.st$1", "", reason.formatted(2, "late"));
        assertThat(world.deadLetters).endsWith("g#2 settled late");
        assertThat(world.group.partitions.get("st$1").consumers.get("g").pending)
                .isEmpty();
    }

    @Test
    void aDeadLetterComesWithEachDeliveryThatLedToIt() {
        world.stream("st$1", "st.>");
        world.consumer("st$1", "g", "\"ack_wait\":1000000000,\"max_deliver\":4");
        world.store("st$1", "st.a", 2);
        world.pull("st$1", "g", "I", "9");
        world.group.advance(1010);
        world.ack(world.messages("I").get(2), "-NAK {\"delay\":500000000}");
        world.group.advance(600);
        world.ack(world.messages("I").getFirst(), "-NAK");
        // The other one expires once more on the way and is given up then.
        world.group.advance(500);
        world.ack(world.messages("I").getLast(), "+TERM no such customer");
        world.group.advance(1100);
        assertThat(world.deadLetters).containsExactly("g#2*3 no such customer", "g#1*4");
        assertThat(world.trails)
                .containsExactly(
                        "0 EXPIRED of 7, 1000 EXPIRED of 7, 2000 GIVEN_UP of 7",
                        "0 EXPIRED of 7, 1000 REFUSED of 7, 1510 REFUSED of 7, 1610 EXPIRED of 7");
    }

    @Test
    void ofDeliveriesOfAnEarlierLeaderADeadLetterTellsNothing() {
        world.stream("st$1", "st.>");
        world.consumer("st$1", "g", "\"ack_wait\":1000000000,\"max_deliver\":3");
        world.store("st$1", "st.a", 2);
        world.pull("st$1", "g", "I", "2");
        world.group.advance(1010);
        world.pull("st$1", "g", "I", "2");
        world.group.advance(300);
        List<Message> got = world.messages("I");
        changeLeader();
        world.ack(got.getLast(), "+TERM never again");
        world.group.advance(1010);
        world.pull("st$1", "g", "I", "2");
        world.group.advance(1100);
        assertThat(world.deadLetters).containsExactly("g#2*2 never again", "g#1*3");
        assertThat(world.trails).containsExactly("", "0 EXPIRED of 7");
    }

    @Test
    void trailsAreKeptWhileTheOutboxIsFullAndEndWithTheLastDeliveries() {
        world.consumer("S", "d", "\"ack_wait\":1000000000,\"max_deliver\":30");
        world.store("S", "s.a", 1);
        world.pull("S", "d", "I", "30");
        world.group.outboxFull = true;
        world.group.advance(40_000);
        assertThat(world.trails).isEmpty();
        world.group.outboxFull = false;
        world.group.advance(3_000);
        assertThat(world.trails)
                .singleElement()
                .satisfies(trail -> assertThat(trail.split(", "))
                        .hasSize(20)
                        .startsWith("0 EXPIRED of 7", "1000 EXPIRED of 7")
                        .endsWith("19000 EXPIRED of 7"));
    }

    @Test
    void longReasonsFitIntoEntries() {
        world.stream("st$1", "st.>");
        world.consumer("st$1", "g", "");
        world.store("st$1", "st.a", 500);
        world.pull("st$1", "g", "I", "500");
        String reason = "x".repeat(20_000);
        for (int i = 1; i <= 500; i++) {
            world.send(
                    "$SM.LEADER.GIVENUP.st$1",
                    "",
                    "{\"consumer\":\"g\",\"seq\":" + i + ",\"error\":\"" + reason + "\"}");
        }
        world.group.advance(100);
        assertThat(world.deadLetters).hasSize(500);
        assertThat(world.group.applied)
                .allSatisfy(command ->
                        assertThat(CommandCodec.header(command).length).isLessThan(512 * 1024));
    }

    @Test
    void deadLettersWaitAtTheirConsumerWhileTheOutboxIsFull() {
        world.consumer("S", "d", "\"ack_wait\":1000000000,\"max_deliver\":1");
        world.store("S", "s.a", 300);
        world.pull("S", "d", "I", "300");
        world.group.outboxFull = true;
        world.group.advance(10_000);
        assertThat(world.deadLetters).isEmpty();
        assertThat(world.group.partitions.get("S").consumers.get("d").pending).hasSize(300);
        world.group.outboxFull = false;
        world.group.advance(3_000);
        assertThat(world.deadLetters).hasSize(300).doesNotHaveDuplicates();
        assertThat(world.group.partitions.get("S").consumers.get("d").pending).isEmpty();
        world.pull("S", "d", "I", "{\"no_wait\":true}");
        assertThat(world.got("I")).endsWith("404 No Messages");
    }

    @Test
    void whoLeadsNextDeliversAgainWhatWaitsForItsReason() {
        world.stream("st$1", "st.>");
        world.consumer("st$1", "g", "\"ack_wait\":1000000000");
        world.store("st$1", "st.a", 1);
        world.pull("st$1", "g", "I", "1");
        world.group.advance(300);
        world.ack(only("I"), "+TERM");
        world.group.advance(100);
        world.group.abdicate();
        world.takeOver();
        world.group.advance(1010);
        world.pull("st$1", "g", "I", "1");
        assertThat(world.got("I")).isEqualTo("#1*2(0)");
    }

    @Test
    void stallsAtMaxAckPendingAndResumesWithAcks() {
        world.consumer("S", "d", "\"max_ack_pending\":2");
        world.store("S", "s.a", 4);
        world.pull("S", "d", "I", "10");
        List<Message> got = world.messages("I");
        assertThat(got).hasSize(2);
        world.ack(got.get(0), "+ACK");
        assertThat(world.got("I")).isEqualTo("#3*1(1)");
    }

    @Test
    void backoffDecidesEachWait() {
        world.consumer("S", "d", "\"backoff\":[100000000,500000000],\"max_deliver\":5");
        world.store("S", "s.a", 1);
        world.pull("S", "d", "I", "10");
        world.group.advance(110);
        assertThat(world.got("I")).isEqualTo("#1*1(0), #1*2(0)");
        world.group.advance(480);
        assertThat(world.got("I")).isEmpty();
        world.group.advance(40);
        assertThat(world.got("I")).isEqualTo("#1*3(0)");
    }

    @Test
    void filtersAndCountsOnlyWhatMatches() {
        world.store("S", "s.a", 1);
        world.store("S", "s.b", 2);
        world.store("S", "s.a", 1);
        world.consumer("S", "d", "\"filter_subject\":\"s.a\"");
        assertThat(world.info("S", "d").get("num_pending").asInt()).isEqualTo(2);
        world.pull("S", "d", "I", "10");
        world.store("S", "s.b", 1);
        world.store("S", "s.a", 1);
        assertThat(world.got("I")).isEqualTo("#1*1(1), #4*1(0), #6*1(0)");
    }

    @Test
    void ackAllSettlesEverythingBefore() {
        world.call(
                "$JS.API.CONSUMER.DURABLE.CREATE.S.d",
                "{\"stream_name\":\"S\",\"config\":{\"durable_name\":\"d\",\"ack_policy\":\"all\"}}");
        world.store("S", "s.a", 3);
        world.pull("S", "d", "I", "3");
        world.ack(world.messages("I").get(1), "+ACK");
        assertThat(world.info("S", "d").get("num_ack_pending").asInt()).isEqualTo(1);
    }

    @Test
    void aConsumerWhoseMessagesAreInWorkIsNotInactive() {
        world.consumer("S", "d", "\"ack_wait\":60000000000,\"inactive_threshold\":2000000000");
        world.store("S", "s.a", 2);
        world.pull("S", "d", "I", "2");
        List<Message> got = world.messages("I");
        world.group.advance(59_000);
        assertThat(world.info("S", "d").has("error")).isFalse();
        world.ack(got.getFirst(), "+WPI");
        world.group.advance(59_000);
        assertThat(world.info("S", "d").has("error")).isFalse();
        world.group.advance(2_900);
        assertThat(world.info("S", "d").has("error")).isFalse();
        world.group.advance(200);
        assertThat(world.info("S", "d").get("error").get("err_code").asInt()).isEqualTo(10014);
    }

    @Test
    void headersOnlySaysTheSize() {
        world.consumer("S", "d", "\"headers_only\":true");
        world.group.store("S", "s.a", "NATS/1.0\r\nA: b\r\n\r\n".getBytes(), "12345");
        world.pull("S", "d", "I", "1");
        Message got = only("I");
        assertThat(got.payload()).isEmpty();
        assertThat(new String(got.headers())).isEqualTo("NATS/1.0\r\nA: b\r\nNats-Msg-Size: 5\r\n\r\n");
    }

    @Test
    void headersOnlyStandsWhatIsNoHeaderBlock() {
        world.consumer("S", "d", "\"headers_only\":true");
        world.group.store("S", "s.a", "x".getBytes(), "12345");
        world.pull("S", "d", "I", "1");
        assertThat(new String(only("I").headers())).isEqualTo("NATS/1.0\r\nNats-Msg-Size: 5\r\n\r\n");
    }

    @Test
    void aNewLeaderGoesOnWhereTheRecordsEnd() {
        world.consumer("S", "d", "\"ack_wait\":1000000000");
        world.store("S", "s.a", 3);
        world.pull("S", "d", "I", "2");
        List<Message> got = world.messages("I");
        world.ack(got.get(0), "+ACK");
        world.group.advance(100);
        world.pull("S", "d", "W", "{\"batch\":1,\"no_wait\":true}");
        world.group.abdicate();
        world.takeOver();
        world.pull("S", "d", "I", "{\"batch\":5}");
        assertThat(world.got("I")).isEqualTo("#3*1(0)");
        world.group.advance(1010);
        assertThat(world.got("I")).isEqualTo("#2*2(0), #3*2(0)");
    }

    @Test
    void waitingPullsHearOfALeaderChangeAndWhatIsLeft() {
        world.consumer("S", "d", "");
        world.store("S", "s.a", 2);
        world.pull("S", "d", "I", "5");
        world.got("I");
        world.group.abdicate();
        Message told = world.router.take("I").getFirst().message();
        assertThat(new String(told.headers()))
                .isEqualTo(
                        "NATS/1.0 409 Leadership Change\r\nNats-Pending-Messages: 3\r\nNats-Pending-Bytes: 0\r\n\r\n");
    }

    @Test
    void servesNothingWithoutTheRightTo() {
        world.consumer("S", "d", "");
        world.store("S", "s.a", 1);
        world.group.serving = false;
        world.pull("S", "d", "I", "{\"batch\":1,\"no_wait\":true}");
        assertThat(world.got("I")).isEmpty();
        world.group.confirmRight();
        assertThat(world.got("I")).isEqualTo("#1*1(0)");
    }

    @Test
    void deliversWhenEveryConfirmationOfLeadershipOutlastsTheLease() {
        world.consumer("S", "d", "");
        world.store("S", "s.a", 1);
        world.group.serving = false;
        world.pull("S", "d", "I", "2");
        world.group.runRetries();
        assertThat(world.got("I")).isEqualTo("#1*1(0)");

        world.store("S", "s.a", 1);
        assertThat(world.got("I")).isEmpty();
        world.group.runRetries();
        assertThat(world.got("I")).isEqualTo("#2*1(0)");
    }

    @Test
    void aRequestThatArrivesDuringASlowConfirmationWaitsForTheNext() {
        world.consumer("S", "d", "");
        world.store("S", "s.a", 2);
        world.group.serving = false;
        world.pull("S", "d", "I", "1");
        world.pull("S", "d", "J", "1");

        world.group.runRetries();
        assertThat(world.got("I")).isEqualTo("#1*1(1)");
        assertThat(world.got("J")).isEmpty();

        world.group.runRetries();
        assertThat(world.got("J")).isEqualTo("#2*1(0)");
    }

    @Test
    void deletingAConsumerEndsItsPulls() {
        world.consumer("S", "d", "");
        world.pull("S", "d", "I", "1");
        assertThat(world.call("$JS.API.CONSUMER.DELETE.S.d", "").get("success").asBoolean())
                .isTrue();
        assertThat(world.got("I")).isEqualTo("409 Consumer Deleted");
        world.pull("S", "d", "I", "1");
        assertThat(world.got("I")).isEqualTo("503");
    }

    @Test
    void purgeMovesTheFloors() {
        world.consumer("S", "d", "");
        world.store("S", "s.a", 5);
        world.pull("S", "d", "I", "2");
        assertThat(world.call("$JS.API.STREAM.PURGE.S", "").get("purged").asInt())
                .isEqualTo(5);
        var info = world.info("S", "d");
        assertThat(info.get("num_pending").asInt()).isZero();
        assertThat(info.get("num_ack_pending").asInt()).isZero();
        assertThat(info.get("ack_floor").get("stream_seq").asInt()).isEqualTo(5);
    }

    @Test
    void theLongestTimesAreNotOver() {
        world.consumer("S", "d", "\"ack_wait\":9223372036854775807,\"inactive_threshold\":9223372036854775807");
        world.consumer("S", "e", "\"inactive_threshold\":-1");
        world.pull("S", "d", "I", "{\"batch\":2,\"expires\":9223372036854775807}");
        world.group.advance(1000);
        assertThat(world.info("S", "e").get("num_waiting").asInt()).isZero();
        assertThat(world.info("S", "d").get("num_waiting").asInt()).isEqualTo(1);
        world.store("S", "s.a", 1);
        assertThat(world.got("I")).isEqualTo("#1*1(0)");
        world.group.advance(1000);
        assertThat(world.messages("I")).isEmpty();
    }

    @Test
    void purgedSubjectsArePendingNoMore() {
        world.consumer("S", "d", "\"max_ack_pending\":3");
        world.store("S", "s.a", 1);
        world.store("S", "s.b", 2);
        world.store("S", "s.c", 1);
        world.pull("S", "d", "I", "4");
        assertThat(world.messages("I")).hasSize(3);
        assertThat(world.call("$JS.API.STREAM.PURGE.S", "{\"filter\":\"s.b\"}")
                        .get("purged")
                        .asInt())
                .isEqualTo(2);
        assertThat(world.got("I")).isEqualTo("#4*1(0)");
        assertThat(world.info("S", "d").get("num_ack_pending").asInt()).isEqualTo(2);
    }

    @Test
    void progressIsMergedAndSentSoonWhenSomethingWasSettled() {
        world.consumer("S", "d", "");
        world.store("S", "s.a", 100);
        world.group.applied.clear();
        world.pull("S", "d", "I", "100");
        world.messages("I").forEach(message -> world.ack(message, "+ACK"));
        assertThat(world.group.applied).isEmpty();
        world.group.advance(21);
        assertThat(world.group.applied).hasSize(1);
        assertThat(world.group.partitions.get("S").consumers.get("d").ackFloorStreamSequence())
                .isEqualTo(100);
    }

    @Test
    void aBatchIsCompletedAfterItsLastMessage() {
        world.consumer("S", "d", "\"max_deliver\":1");
        world.store("S", "s.a", 2);
        world.pull("S", "d", "I", "{\"batch\":1,\"max_bytes\":10000}");
        assertThat(world.got("I")).isEqualTo("#1*1(1), 409 Batch Completed");
    }

    @Test
    void aDelayAskedForAfterTheAckWaitIsKept() {
        world.consumer("S", "d", "\"ack_wait\":1000000000");
        world.store("S", "s.a", 1);
        world.pull("S", "d", "I", "1");
        Message late = only("I");
        world.group.advance(1500);
        world.ack(late, "-NAK {\"delay\": 3000000000}");
        world.pull("S", "d", "I", "1");
        world.group.advance(2900);
        assertThat(world.got("I")).isEmpty();
        world.group.advance(200);
        assertThat(world.got("I")).isEqualTo("#1*2(0)");
    }

    @Test
    void workThatGoesOnAfterTheAckWaitIsNotGivenToAnother() {
        world.consumer("S", "d", "\"ack_wait\":1000000000");
        world.store("S", "s.a", 2);
        world.pull("S", "d", "I", "2");
        List<Message> got = world.messages("I");
        world.group.advance(1500);
        world.ack(got.get(0), "+WPI");
        world.ack(got.get(1), "-NAK");
        world.ack(got.get(1), "+WPI");
        world.pull("S", "d", "I", "5");
        assertThat(world.got("I")).isEqualTo("#2*2(0)");
        world.group.advance(1010);
        assertThat(world.got("I")).isEqualTo("#1*2(0), #2*3(0)");
    }

    @Test
    void anAnswerIsConfirmedOnlyWhenItsOwnRecordIsApplied() {
        world.consumer("S", "d", "");
        world.store("S", "s.a", 2);
        world.pull("S", "d", "I", "2");
        List<Message> got = world.messages("I");
        world.ackWithoutApplying(got.get(0), "first", "+ACK");
        world.group.refusing = true;
        world.ackWithoutApplying(got.get(1), "second", "+ACK");
        world.group.run();
        assertThat(world.router.take("first")).hasSize(1);
        assertThat(world.router.take("second")).isEmpty();

        world.group.refusing = false;
        world.group.advance(100);
        assertThat(world.router.take("second")).hasSize(1);
        assertThat(world.group.partitions.get("S").consumers.get("d").pending).isEmpty();
    }

    @Test
    void refusedProgressIsSentAgain() {
        world.consumer("S", "d", "\"ack_wait\":1000000000,\"max_deliver\":2");
        world.store("S", "s.a", 4);
        world.pull("S", "d", "I", "3");
        List<Message> got = world.messages("I");
        world.group.advance(300);
        world.group.refusing = true;
        world.ack(got.get(0), "+ACK");
        world.ack(got.get(1), "-NAK 20s");
        world.group.advance(900);
        // The last delivery that is allowed waits for its record, however often that is refused.
        world.pull("S", "d", "I", "1");
        world.group.advance(500);
        assertThat(world.got("I")).isEmpty();
        world.group.refusing = false;
        world.group.advance(100);
        assertThat(world.got("I")).isEqualTo("#3*2(1)");

        FakePartition.FakeConsumer replicated =
                world.group.partitions.get("S").consumers.get("d");
        assertThat(replicated.pending.keySet()).containsExactly(2L, 3L);
        assertThat(replicated.pending.get(2L).dueGroupTimeNanos()).isPositive();
        assertThat(replicated.pending.get(3L).deliveries()).isEqualTo(2);
        world.group.refusing = true;
        world.group.advance(1100);
        world.group.refusing = false;
        world.group.advance(100);
        assertThat(world.deadLetters).containsExactly("d#3*2");
    }

    @Test
    void anInactiveConsumerGoesAlsoWhenThatIsRefusedAtFirst() {
        world.consumer("S", "d", "\"inactive_threshold\":1000000000");
        world.group.refusing = true;
        world.group.advance(3000);
        assertThat(world.group.partitions.get("S").consumers).containsKey("d");
        world.group.refusing = false;
        world.group.advance(2000);
        assertThat(world.group.partitions.get("S").consumers).isEmpty();
    }

    private void changeLeader() {
        world.group.abdicate();
        world.takeOver();
    }

    @Test
    void answersToAnEarlierLeaderReadNoMessages() {
        world.consumer("S", "d", "");
        world.group.advance(1);
        world.store("S", "s.a", 9);
        world.pull("S", "d", "I", "8");
        List<Message> got = world.messages("I");
        changeLeader();
        FakePartition stream = world.group.partitions.get("S");
        int before = stream.loads;
        got.reversed().forEach(message -> world.ack(message, "+ACK"));
        assertThat(stream.loads).isEqualTo(before);
        world.pull("S", "d", "I", "9");
        assertThat(world.got("I")).isEqualTo("#9*1(0)");
    }

    @Test
    void anAnswerCountsThoughTheNewLeaderDoesNotKnowOfTheDelivery() {
        world.consumer("S", "d", "\"ack_wait\":1000000000");
        world.group.advance(1);
        world.store("S", "s.a", 5);
        world.pull("S", "d", "I", "5");
        List<Message> got = world.messages("I");
        changeLeader();
        world.send(got.get(0).reply(), "first", "+ACK");
        world.send(got.get(3).reply(), "fourth", "+ACK");
        world.send(got.get(3).reply(), "again", "+ACK");
        assertThat(world.router.take("first")).hasSize(1);
        assertThat(world.router.take("fourth")).hasSize(1);
        assertThat(world.router.take("again")).hasSize(1);
        assertThat(world.info("S", "d").get("ack_floor").get("stream_seq").asInt())
                .isEqualTo(1);
        changeLeader();
        assertThat(world.info("S", "d").get("num_pending").asInt()).isEqualTo(3);
        world.pull("S", "d", "I", "5");
        assertThat(world.got("I")).isEqualTo("#2*1(2), #3*1(1), #5*1(0)");
        world.group.advance(1010);
        assertThat(world.got("I")).isEqualTo("#2*2(0), #3*2(0)");
    }

    @Test
    void theAckFloorPassesMessagesThatWereSettledAndRemovedBeforeTheNewLeaderReachedThem() {
        world.consumer("S", "d", "");
        world.group.advance(1);
        world.store("S", "s.a", 3);
        world.pull("S", "d", "I", "3");
        List<Message> got = world.messages("I");
        changeLeader();
        for (int sequence : List.of(2, 3)) {
            world.send(got.get(sequence - 1).reply(), "confirmation", "+ACK");
            world.group.partitions.get("S").remove(sequence);
        }

        world.pull("S", "d", "I", "1");
        world.send(world.messages("I").getFirst().reply(), "confirmation", "+ACK");

        assertThat(world.info("S", "d").get("ack_floor").get("stream_seq").asInt())
                .isEqualTo(3);
        world.store("S", "s.a", 1);
        world.pull("S", "d", "I", "2");
        assertThat(world.got("I")).isEqualTo("#4*1(0)");
    }

    @Test
    void aReplyThatFillsAProgressRecordKeepsItsDisposition() {
        world.ack(deliveredFromWorkQueue(""), "+ACK");
        world.group.advance(1_000);
        world.store("W", "w", 2);
        world.pull("W", "d", "I", "2");
        List<Message> got = world.messages("I");
        changeLeader();
        // A record is sent at once with its 8,192nd settlement, and repeated ones count.
        for (int i = 0; i < 8_191; i++) {
            world.ack(got.getFirst(), "+ACK");
        }

        world.ack(got.getLast(), "+ACK " + Disposition.EXPIRED.label());

        assertThat(world.group.applied.getLast())
                .isInstanceOfSatisfying(
                        PartitionCommand.Progress.class,
                        record -> assertThat(record.progress().dispositions())
                                .containsExactly(new DispositionRanges.Entry(3, 3, Disposition.EXPIRED)));
    }

    @Test
    void withAckPolicyAllSuchAnAnswerSettlesEverythingBefore() {
        world.call(
                "$JS.API.CONSUMER.DURABLE.CREATE.S.d",
                "{\"stream_name\":\"S\",\"config\":{\"durable_name\":\"d\",\"ack_policy\":\"all\"}}");
        world.group.advance(1);
        world.store("S", "s.a", 4);
        world.pull("S", "d", "I", "3");
        Message third = world.messages("I").get(2);
        changeLeader();
        world.send(third.reply(), "C", "+ACK");
        assertThat(world.router.take("C")).hasSize(1);
        changeLeader();
        world.pull("S", "d", "I", "3");
        assertThat(world.got("I")).isEqualTo("#4*1(0)");
    }

    @Test
    void whatDoesNotCountIsNotConfirmed() {
        world.consumer("S", "d", "");
        world.group.advance(1);
        world.store("S", "s.a", 2);
        world.pull("S", "d", "I", "2");
        List<Message> got = world.messages("I");
        changeLeader();
        world.send(got.get(1).reply(), "C", "-NAK 30s");
        world.send(got.get(1).reply(), "C", "+WPI");
        world.send(got.get(1).reply().replace(".2.2.", ".9.9."), "C", "+ACK");
        assertThat(world.router.take("C")).isEmpty();
        // A consumer of the same name that is made anew has delivered nothing yet.
        world.group.advance(1);
        world.call("$JS.API.CONSUMER.DELETE.S.d", "");
        world.consumer("S", "d", "");
        world.send(got.get(1).reply(), "C", "+ACK");
        assertThat(world.router.take("C")).isEmpty();
        world.pull("S", "d", "I", "5");
        assertThat(world.got("I")).isEqualTo("#1*1(1), #2*1(0)");
    }

    @Test
    void nobodyAnswersForAConsumerThatIsNotThere() {
        world.consumer("S", "d", "");
        world.store("S", "s.a", 1);
        world.pull("S", "d", "I", "1");
        Message got = only("I");
        world.call("$JS.API.CONSUMER.DELETE.S.d", "");
        world.send(got.reply(), "C", "+ACK");
        assertThat(world.got("C")).isEqualTo("503");
        world.send(got.reply().replace("S.d", "T.d"), "C", "-NAK");
        assertThat(world.got("C")).isEqualTo("503");
    }

    @ParameterizedTest
    @CsvSource({"none, +ACK", "none, +TERM", "stationmaster.dead-letters, +ACK", "stationmaster.dead-letters, +TERM"})
    void anAnswerThatComesAfterTheLastDeliveryWasGivenUpReachesTheStream(String key, String answer) {
        String queue = "{\"name\":\"W\",\"subjects\":[\"w\"],\"retention\":\"workqueue\",\"metadata\":{\"" + key
                + "\":\"keep\"}}";
        world.group.create(StreamConfigJson.read(RequestBody.parse(queue.getBytes(StandardCharsets.UTF_8))));
        world.consumer("W", "d", "\"ack_wait\":1000000000,\"max_deliver\":1");
        world.store("W", "w", 1);
        world.pull("W", "d", "I", "1");
        Message got = only("I");
        world.group.advance(1500);
        assertThat(world.deadLetters).containsExactly("d#1*1");
        world.send(got.reply(), "C", answer);
        assertThat(world.router.take("C")).hasSize(1);
        assertThat(world.group.applied.getLast())
                .isInstanceOfSatisfying(
                        PartitionCommand.Progress.class,
                        record -> assertThat(record.progress().settled())
                                .containsExactly(new ConsumerProgress.Range(1, 1)));
    }

    private Message deliveredFromWorkQueue(String consumerSettings) {
        world.group.features().raiseTo(Feature.DISPOSITIONS.level());
        String queue = "{\"name\":\"W\",\"subjects\":[\"w\"],\"retention\":\"workqueue\"}";
        world.group.create(StreamConfigJson.read(RequestBody.parse(queue.getBytes(StandardCharsets.UTF_8))));
        world.consumer("W", "d", consumerSettings);
        world.store("W", "w", 1);
        world.pull("W", "d", "I", "1");
        return only("I");
    }

    @Test
    void aLateTermOfAMessageThatTheStreamStillHasIsNotRecordedAsAcknowledged() {
        Message got = deliveredFromWorkQueue("\"ack_wait\":1000000000,\"max_deliver\":1");
        world.group.advance(1500);

        world.send(got.reply(), "C", "+TERM");

        assertThat(world.group.applied.getLast())
                .isInstanceOfSatisfying(
                        PartitionCommand.Progress.class,
                        record -> assertThat(record.progress().dispositions())
                                .containsExactly(new DispositionRanges.Entry(1, 1, Disposition.DISCARDED)));
    }

    @Test
    void aTermRightAfterAnAckDoesNotReplaceIt() {
        Message got = deliveredFromWorkQueue("");

        world.ack(got, "+ACK");
        world.ack(got, "+TERM");
        world.group.advance(1500);

        assertThat(world.group.applied)
                .filteredOn(PartitionCommand.Progress.class::isInstance)
                .extracting(record -> ((PartitionCommand.Progress) record).progress())
                .anyMatch(progress -> !progress.settled().isEmpty())
                .allMatch(progress -> progress.dispositions().isEmpty());
    }

    @Test
    void aLastDeliveryThatNobodyWaitsForAnyMoreIsMadeToAnother() {
        world.consumer("S", "d", "\"max_deliver\":1,\"ack_wait\":1000000000");
        world.store("S", "s.a", 1);
        world.desk.onRequest(new dev.stationmaster.engine.group.GroupRequest(
                new Message("$JS.API.CONSUMER.MSG.NEXT.S.d", "gone", new byte[0], "1".getBytes()),
                DeliveryWorld.CLIENT));
        world.router.deaf.add("gone");
        world.group.run();
        world.group.advance(1500);
        assertThat(world.deadLetters).isEmpty();
        world.pull("S", "d", "here", "1");
        assertThat(world.got("here")).isEqualTo("#1*1(0)");
        world.group.advance(1500);
        assertThat(world.deadLetters).containsExactly("d#1*1");
    }
}
