package dev.stationmaster.engine.boot;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.testing.IntegrationTest;
import io.nats.client.Connection;
import io.nats.client.Message;
import io.nats.client.impl.Headers;
import io.nats.client.impl.NatsMessage;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What a request asks for and this broker does not know or cannot do is refused, never left out in silence; what only
/// says a default is taken. The answers are those of nats-server 2.15.3.
@IntegrationTest
class StrictRequestsTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @TempDir
    static Path store;

    private static BareBroker broker;
    private static Connection connection;

    @BeforeAll
    static void start() throws Exception {
        broker = BareBroker.start(store);
        connection = broker.connect();
        assertThat(ask("STREAM.CREATE.S", "{'name':'S','subjects':['s.>'],'allow_direct':true}"))
                .contains("did_create");
        connection.jetStream().publish("s.a", new byte[1]);
        assertThat(ask("CONSUMER.DURABLE.CREATE.S.d", consumer("'durable_name':'d','ack_policy':'explicit'")))
                .contains("'name':'d'");
    }

    @AfterAll
    static void stop() throws Exception {
        connection.close();
        broker.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            STREAM.CREATE.X          | {'name':'X','mesages_max':5}                           | mesages_max
            STREAM.CREATE.X          | {'name':'X','allow_rollup':true}                       | allow_rollup
            STREAM.CREATE.X          | {'name':'X','republish':{'src':'>','dest':'y.>','z':1}} | z
            STREAM.CREATE.X          | {'name':'X','sources':[{'name':'S','filter':'s.a'}]}   | filter
            STREAM.UPDATE.S          | {'name':'S','subjects':['s.>'],'max_mesages':1}        | max_mesages
            STREAM.RESTORE.X         | {'config':{'name':'X','max_mesages':1}}                | max_mesages
            STREAM.PURGE.S           | {'filer':'s.b'}                                        | filer
            STREAM.NAMES             | {'subjects':'s.a'}                                     | subjects
            STREAM.LIST              | {'subjects':'s.a'}                                     | subjects
            STREAM.INFO.S            | {'subject_filter':'>'}                                 | subject_filter
            STREAM.MSG.GET.S         | {'sequence':1,'last_by_subj':'s.a'}                    | sequence
            STREAM.MSG.DELETE.S      | {'seq':1,'no_earse':true}                              | no_earse
            STREAM.SNAPSHOT.S        | {'deliver_subject':'x','no_consumer':true}             | no_consumer
            CONSUMER.NAMES.S         | {'ofset':1}                                            | ofset
            CONSUMER.LIST.S          | {'ofset':1}                                            | ofset
            CONSUMER.CREATE.S        | {'stream_name':'S','actoin':'create','config':{}}      | actoin
            CONSUMER.CREATE.S        | {'stream_name':'S','config':{'filter_subjets':['a']}}  | filter_subjets
            """)
    void anUnknownMemberIsRefusedByItsName(String call, String body, String name) throws Exception {
        assertThat(ask(call, body)).contains("'err_code':10025").contains("unknown field \\'" + name + "\\'");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'allow_batched':true                          | allow_batched
            'persist_mode':'async'                        | persist_mode
            """)
    void aStreamsSettingThatIsNotHereIsRefusedWhenItAsksForSomething(String setting, String name) throws Exception {
        assertThat(ask("STREAM.CREATE.X", "{'name':'X'," + setting + "}"))
                .contains("'err_code':10025")
                .contains(name + " is not supported");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'sourcing':true | sourcing
            """)
    void aConsumersSettingThatIsNotHereIsRefusedWhenItAsksForSomething(String setting, String name) throws Exception {
        assertThat(ask("CONSUMER.CREATE.S", consumer(setting)))
                .contains("'err_code':10025")
                .contains(name + " is not supported");
    }

    @Test
    void settingsAtTheirDefaultsAreTaken() throws Exception {
        String stream = "{'name':'D','subjects':['d.>'],'retention':'limits','max_consumers':-1,'max_msgs':-1,"
                + "'max_bytes':-1,'max_age':0,'max_msgs_per_subject':-1,'max_msg_size':-1,'discard':'old',"
                + "'storage':'file','num_replicas':1,'duplicate_window':120000000000,'compression':'none',"
                + "'allow_direct':false,'mirror_direct':false,'sealed':false,'deny_delete':false,"
                + "'deny_purge':false,'allow_rollup_hdrs':false,'consumer_limits':{},'allow_msg_ttl':false,"
                + "'allow_msg_counter':false,'allow_atomic':false,'allow_msg_schedules':false,'allow_batched':false,"
                + "'persist_mode':'default','subject_delete_marker_ttl':0,'template_owner':'','pedantic':false,"
                + "'metadata':{'_nats.level':'5','_nats.req.level':'0','_nats.ver':'2.15.3'}}";
        assertThat(ask("STREAM.CREATE.D", stream)).contains("did_create");
        assertThat(ask("STREAM.UPDATE.D", stream)).doesNotContain("error");
        String settings = "'durable_name':'d','name':'d','deliver_policy':'all','ack_policy':'explicit',"
                + "'ack_wait':30000000000,'max_deliver':-1,'replay_policy':'instant','max_waiting':512,"
                + "'max_ack_pending':1000,'num_replicas':0,'pause_until':'0001-01-01T00:00:00Z','priority_groups':[],"
                + "'priority_policy':'none','priority_timeout':0,'sourcing':false,'direct':false";
        assertThat(ask("CONSUMER.DURABLE.CREATE.D.d", consumer(settings).replace("'S'", "'D'")))
                .contains("'name':'d'");
    }

    /// nats-py 2.17 sets it on every bucket, and earlier releases ignored it.
    @Test
    void bucketWithoutMessageTtlCanBeCreatedAgainWithIt() throws Exception {
        ask("STREAM.CREATE.KV_b", "{'name':'KV_b','subjects':['$KV.b.>']}");
        assertThat(ask("STREAM.CREATE.KV_b", "{'name':'KV_b','subjects':['$KV.b.>'],'allow_msg_ttl':true}"))
                .contains("'allow_msg_ttl':false");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'subject_delete_marker_ttl':1000000000,'deny_purge':true | 'deny_purge':false,'allow_rollup_hdrs':true
            'subject_delete_marker_ttl':5                            | at least 1 second
            'allow_msg_schedules':true,'allow_atomic':true           | 'allow_atomic':true,'allow_msg_schedules':true
            'allow_msg_schedules':true,'discard':'new'               | cannot use discard new
            'allow_msg_schedules':true,'sources':[{'name':'S'}]      | 10187
            'allow_msg_counter':true,'allow_msg_ttl':true            | cannot use message TTLs
            """)
    void streamFeaturesAreValidated(String settings, String expected) throws Exception {
        String response = ask("STREAM.CREATE.F", "{'name':'F'," + settings + "}");
        ask("STREAM.DELETE.F", "");
        assertThat(response).contains(expected);
    }

    @ParameterizedTest
    @CsvSource({"5, 10185", "x, 10185", "4, ''"})
    void aHigherLevelOfTheApiIsRefused(String level, String error) throws Exception {
        NatsMessage request = NatsMessage.builder()
                .subject("$JS.API.STREAM.INFO.S")
                .headers(new Headers().add("Nats-Required-Api-Level", level))
                .build();
        String answer = text(connection.request(request, PATIENCE));
        if (error.isEmpty()) {
            assertThat(answer).doesNotContain("error");
        } else {
            assertThat(answer).contains(error);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            CONSUMER.MSG.NEXT.S.d | {'batch':1,'no_wait':true,'min_pending':10}     | 400
            CONSUMER.MSG.NEXT.S.d | {'batch':1,'no_wait':true,'min_ack_pending':10} | 400
            CONSUMER.MSG.NEXT.S.d | {'batch':1,'no_wait':true,'id':'x'}             | 400
            DIRECT.GET.S          | {'sequence':1,'next_by_subj':'s.>'}             | 408
            """)
    void readingOtherwiseThanAskedIsRefusedByAStatus(String call, String body, int status) throws Exception {
        Message answer = request(call, body);
        assertThat(answer.isStatusMessage()).isTrue();
        assertThat(answer.getStatus().getCode()).isEqualTo(status);
    }

    private static String consumer(String settings) {
        return "{'stream_name':'S','config':{" + settings + "}}";
    }

    /// The answer with ' for ".
    private static String ask(String call, String body) throws Exception {
        return text(request(call, body));
    }

    private static Message request(String call, String body) throws Exception {
        Message answer =
                connection.request("$JS.API." + call, body.replace('\'', '"').getBytes(UTF_8), PATIENCE);
        assertThat(answer).as(call + " " + body).isNotNull();
        return answer;
    }

    private static String text(Message answer) {
        return new String(answer.getData(), UTF_8).replace('"', '\'');
    }
}
