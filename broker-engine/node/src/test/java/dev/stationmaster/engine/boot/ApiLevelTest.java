package dev.stationmaster.engine.boot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.testing.IntegrationTest;
import io.nats.client.Connection;
import io.nats.client.Subscription;
import io.nats.client.impl.Headers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What clients expect of a server that reports version 2.14 and API level 4.
@IntegrationTest
class ApiLevelTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @TempDir
    static Path store;

    private static BareBroker broker;
    private static Connection connection;

    @BeforeAll
    static void start() throws Exception {
        broker = BareBroker.start(store);
        connection = broker.connect();
        assertThat(request("STREAM.CREATE.S", "{'name':'S','allow_direct':true}"))
                .contains("did_create");
        assertThat(request("STREAM.CREATE.L", "{'name':'L','consumer_limits':{'max_ack_pending':5}}"))
                .contains("did_create");
    }

    @AfterAll
    static void stop() throws Exception {
        connection.close();
        broker.close();
    }

    @Test
    void accountInfoReportsTheLevel() throws Exception {
        assertThat(request("INFO", "")).contains("'api':{'level':4,");
    }

    @ParameterizedTest
    @CsvSource({"allow_direct, 0", "allow_msg_ttl, 1", "allow_atomic, 2", "allow_msg_counter, 2"})
    void streamMetadataReportsTheRequiredLevel(String setting, int level) throws Exception {
        assertThat(request("STREAM.CREATE." + setting, "{'name':'" + setting + "','" + setting + "':true}"))
                .contains("'metadata':{'_nats.level':'4','_nats.req.level':'" + level + "','_nats.ver':'2.14.0'}");
    }

    @Test
    void computedMetadataInARequestIsNotADifference() throws Exception {
        String metadata = "'metadata':{'_nats.level':'9','_nats.req.level':'9','_nats.ver':'9'}";
        assertThat(request("STREAM.CREATE.S", "{'name':'S','allow_direct':true," + metadata + "}"))
                .contains("'_nats.req.level':'0'");
        String create = "{'stream_name':'S','action':'create','config':{'durable_name':'c'";
        assertThat(request("CONSUMER.CREATE.S.c", create + "}}")).contains("'_nats.req.level':'0'");
        assertThat(request("CONSUMER.CREATE.S.c", create + "," + metadata + "}}"))
                .contains("'_nats.req.level':'0'");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'max_age':1000000000                               | duplicate_window must be set
            'max_msgs':-2                                      | max_msgs is -2
            'subject_delete_marker_ttl':1000000000             | requires allow_msg_ttl
            'allow_msg_schedules':true                         | require allow_rollup_hdrs
            'mirror':{'name':'S'}                              | mirror_direct must equal
            'max_age':1000000000,'duplicate_window':1000000000 | did_create
            """)
    void pedanticStreamIsNotAdjusted(String settings, String expected) throws Exception {
        String response = request("STREAM.CREATE.P", "{'name':'P','pedantic':true," + settings + "}");
        request("STREAM.DELETE.P", "");
        assertThat(response).contains(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            S | 'ack_policy':'explicit','backoff':[1000000000] | first backoff value
            S | 'inactive_threshold':-1                        | inactive_threshold is -1
            L | 'ack_policy':'explicit'                        | max_ack_pending must be set
            L | 'ack_policy':'explicit','max_ack_pending':3    | 'max_ack_pending':3
            S | 'ack_policy':'flow_control'                    | ack_policy flow_control is not supported
            """)
    void pedanticConsumerIsNotAdjusted(String stream, String settings, String expected) throws Exception {
        String body = "{'stream_name':'" + stream + "','pedantic':true,'config':{" + settings + "}}";
        assertThat(request("CONSUMER.CREATE." + stream, body)).contains(expected);
    }

    @Test
    void mirrorPromotionIsRefusedByName() throws Exception {
        request("STREAM.CREATE.M", "{'name':'M','mirror':{'name':'S'}}");
        assertThat(request("STREAM.UPDATE.M", "{'name':'M'}")).contains("promoting a mirror is not supported");
    }

    @Test
    void traceReportsThatTracingIsNotSupported() throws Exception {
        Subscription traces = connection.subscribe("traces");
        connection.publish("traced", new Headers().add("Nats-Trace-Dest", "traces"), new byte[0]);
        assertThat(traces.nextMessage(TIMEOUT).getData())
                .asString(StandardCharsets.UTF_8)
                .contains("message tracing is not supported");
    }

    /// Body and response have ' in place of ".
    private static String request(String call, String body) throws Exception {
        byte[] payload = body.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
        byte[] response =
                connection.request("$JS.API." + call, payload, TIMEOUT).getData();
        return new String(response, StandardCharsets.UTF_8).replace('"', '\'');
    }
}
