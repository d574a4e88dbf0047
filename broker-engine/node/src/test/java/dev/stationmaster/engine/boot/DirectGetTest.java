package dev.stationmaster.engine.boot;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.testing.IntegrationTest;
import io.nats.client.Connection;
import io.nats.client.Message;
import io.nats.client.Subscription;
import io.nats.client.api.StreamConfiguration;
import io.nats.client.impl.Headers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@IntegrationTest
class DirectGetTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TempDir
    static Path store;

    private static BareBroker broker;
    private static Connection connection;

    /// Stream S holds 1:a 2:b 4:c 5:a 6:b. Message 3, on subject a, is deleted.
    @BeforeAll
    static void start() throws Exception {
        broker = BareBroker.start(store);
        connection = broker.connect();
        fill("S", 6, index -> String.valueOf("abacab".charAt(index)), 1);
        connection.jetStreamManagement().deleteMessage("S", 3, false);
    }

    @AfterAll
    static void stop() throws Exception {
        connection.close();
        broker.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'seq':2,'batch':3}                                      | 2 4 5 EOB 1 after 5
            {'seq':3,'batch':9}                                      | 4 5 6 EOB 0 after 6
            {'next_by_subj':'S.a','batch':9}                         | 1 5 EOB 0 after 5
            {'next_by_subj':'S.*','batch':9,'max_bytes':5}           | 1 2 EOB 3 after 2
            {'start_time':'1960-01-01T00:00:00Z','batch':1}          | 1 EOB 4 after 1
            {'start_time':'2200-01-01T00:00:00Z','batch':1}          | 404
            {'seq':7,'batch':2}                                      | 404
            {'multi_last':['S.>']}                                   | 4 5 6 EOB 0 after 6 up to 6
            {'multi_last':['S.a','S.*'],'batch':2}                   | 4 5 EOB 1 after 5 up to 6
            {'multi_last':['S.>'],'seq':6,'up_to_seq':6}             | 6 EOB 0 after 6 up to 6
            {'multi_last':['S.a','S.b'],'up_to_seq':4}               | 1 2 EOB 0 after 2 up to 4
            {'multi_last':['S.c'],'up_to_seq':99}                    | 4 EOB 0 after 4 up to 6
            {'multi_last':['S.c'],'up_to_seq':3}                     | 404
            {'multi_last':['S.>'],'up_to_time':'2000-01-01T00:00:00Z'} | 404
            {'multi_last':['S..a']}                                  | 408
            {'multi_last':['S.a'],'next_by_subj':'S.b'}              | 408
            {'last_by_subj':'S.a','batch':2}                         | 408
            {'seq':1,'start_time':'2000-01-01T00:00:00Z'}            | 408
            {'seq':1,'batch':-1}                                     | 408
            {'batch':2}                                              | 408
            """)
    void aBatchHasTheSelectedMessagesAndSaysWhatRemains(String body, String expected) throws Exception {
        assertThat(summary(batch("S", body))).isEqualTo(expected);
    }

    @Test
    void eachMessageOfABatchNamesItsPredecessorAndTheRemainingCount() throws Exception {
        Headers second = batch("S", "{'seq':2,'batch':2}").get(1).getHeaders();
        assertThat(second.getFirst("Nats-Subject")).isEqualTo("S.c");
        assertThat(second.getFirst("Nats-Last-Sequence")).isEqualTo("2");
        assertThat(second.getFirst("Nats-Num-Pending")).isEqualTo("2");
    }

    @Test
    void aStartTimeIsInclusiveAndAnEndTimeExclusive() throws Exception {
        String time = request("DIRECT.GET.S", "{'seq':5}").getHeaders().getFirst("Nats-Time-Stamp");
        String start = "{'start_time':'" + time + "'}";
        assertThat(request("DIRECT.GET.S", start).getHeaders().getFirst("Nats-Sequence"))
                .isEqualTo("5");
        assertThat(new String(request("STREAM.MSG.GET.S", start).getData(), UTF_8))
                .contains("\"seq\":5");
        assertThat(summary(batch("S", "{'multi_last':['S.>'],'up_to_time':'" + time + "'}")))
                .isEqualTo("1 2 4 EOB 0 after 4 up to 4");
    }

    @Test
    void aSubjectInTheApiSubjectCannotBeOverriddenByTheBody() throws Exception {
        for (String body : List.of("{'seq':2}", "{'last_by_subj':'S.b'}", "{'multi_last':['S.b']}", "{'batch':2}")) {
            assertThat(request("DIRECT.GET.S.S.a", body).getStatus().getCode()).isEqualTo(408);
        }
        Message bare = request("DIRECT.GET.S.S.a", "{'no_hdr':true}");
        assertThat(bare.hasHeaders()).isFalse();
        assertThat(bare.getData()).hasSize(1);
    }

    @Test
    void largeResultsAreLimited() throws Exception {
        fill("MANY", 10_003, index -> index < 1024 ? "few." + index : "more", 0);
        assertThat(summary(batch("MANY", "{'seq':1,'batch':20000}"))).endsWith(" 10000 EOB 3 after 10000");
        assertThat(batch("MANY", "{'multi_last':['MANY.few.*']}")).hasSize(1024 + 1);
        assertThat(summary(batch("MANY", "{'multi_last':['MANY.>']}"))).isEqualTo("413");

        fill("LARGE", 36, _ -> "a", 512 << 10);
        assertThat(summary(batch("LARGE", "{'seq':1,'batch':99}"))).endsWith(" 32 EOB 4 after 32");
    }

    private static void fill(String stream, int count, IntFunction<String> token, int payloadBytes) throws Exception {
        connection
                .jetStreamManagement()
                .addStream(StreamConfiguration.builder()
                        .name(stream)
                        .subjects(stream + ".>")
                        .allowDirect(true)
                        .build());
        for (int index = 0; index < count; index++) {
            String subject = stream + "." + token.apply(index);
            // Messages of the small streams are published one by one, so that their times differ.
            if (count < 100 || index % 1000 == 0 || index == count - 1) {
                assertThat(connection.request(subject, new byte[payloadBytes], TIMEOUT))
                        .isNotNull();
            } else {
                connection.publish(subject, new byte[payloadBytes]);
            }
        }
    }

    private static Message request(String call, String body) throws Exception {
        return connection.request("$JS.API." + call, body.replace('\'', '"').getBytes(UTF_8), TIMEOUT);
    }

    /// The replies up to and including the status.
    private static List<Message> batch(String stream, String body) throws Exception {
        Subscription inbox = connection.subscribe(connection.createInbox());
        connection.publish(
                "$JS.API.DIRECT.GET." + stream,
                inbox.getSubject(),
                body.replace('\'', '"').getBytes(UTF_8));
        List<Message> replies = new ArrayList<>();
        do {
            replies.add(inbox.nextMessage(TIMEOUT));
        } while (!replies.getLast().isStatusMessage());
        inbox.unsubscribe();
        return replies;
    }

    private static String summary(List<Message> replies) {
        return String.join(" ", replies.stream().map(DirectGetTest::summary).toList());
    }

    private static String summary(Message reply) {
        Headers headers = reply.getHeaders();
        if (!reply.isStatusMessage()) {
            return headers.getFirst("Nats-Sequence");
        }
        if (reply.getStatus().getCode() != 204) {
            return String.valueOf(reply.getStatus().getCode());
        }
        String upTo = headers.getFirst("Nats-UpTo-Sequence");
        return "EOB " + headers.getFirst("Nats-Num-Pending") + " after " + headers.getFirst("Nats-Last-Sequence")
                + (upTo == null ? "" : " up to " + upTo);
    }
}
