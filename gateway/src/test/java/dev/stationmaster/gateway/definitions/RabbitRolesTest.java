package dev.stationmaster.gateway.definitions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.contract.AmqpRequests.RolePrefix;
import dev.stationmaster.gateway.contract.DefinitionsRequest.Omission;
import dev.stationmaster.gateway.contract.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RabbitRolesTest {
    private static final Map<String, String> STATIONS =
            Map.of("jobs", "jobs", "orders", "orders", "Orders", "orders-1f");

    private final List<Omission> omissions = new ArrayList<>();

    private static Map<String, String> permission(String vhost, String configure, String write, String read) {
        return Map.of("user", "app", "vhost", vhost, "configure", configure, "write", write, "read", read);
    }

    private Role roleOf(List<Map<String, String>> permissions) {
        List<Map<String, String>> queues = STATIONS.keySet().stream()
                .sorted()
                .map(name -> Map.of("name", name, "vhost", "/"))
                .toList();
        RabbitExport export = RabbitExport.of(Map.of("queues", queues, "permissions", permissions), null);
        return new RabbitRoles(
                        export,
                        vhost -> new RolePrefix(vhost.equals("/") ? "" : "vhost." + vhost + ".", "vhost."),
                        STATIONS)
                .of("app", omissions);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            .*                        ; *                    ; true
            ^.+$                      ; *                    ; true
            ''                        ; ''                   ; true
            ^$                        ; ''                   ; true
            jobs                      ; *jobs*               ; true
            ^jobs\\..*                ; jobs.*               ; true
            ^(amq\\.gen.*|jobs)$      ; amq.gen* jobs        ; true
            ^a|b$                     ; *b a*                ; true
            ^(?:a|b)-(c|d)$           ; a-c a-d b-c b-d      ; true
            ^orders                   ; orders               ; false
            ^Orders$                  ; orders-1f            ; false
            ^(?!amq|[oO]).*           ; jobs                 ; false
            ^jobs?$                   ; jobs                 ; false
            ^jobs.+                   ; ''                   ; false
            ^vhost\\.shop\\.a$        ; ''                   ; false
            ^(jobs                    ; ''                   ; false
            """)
    void anExpressionAllowsNoMoreThanInRabbitMq(String regex, String patterns, boolean isExact) {
        Role role = roleOf(List.of(permission("/", "", "", regex)));

        assertThat(String.join(" ", role.allowRead())).isEqualTo(patterns);
        assertThat(role.mayRead("vhost.shop.jobs")).isFalse();
        assertThat(role.allowWrite()).isEmpty();
        assertThat(omissions).hasSize(isExact ? 0 : 1);
    }

    @Test
    void writingWithoutTheRightToConfigureAllowsPublishing() {
        Role role = roleOf(List.of(permission("/", "^jobs", ".*", "")));

        assertThat(role.allowWrite()).containsExactly("jobs*", "publish:*");
        assertThat(role.denyWrite()).containsExactly("vhost.*");
        assertThat(omissions).isEmpty();
    }

    @Test
    void theDefaultExchangeReachesTheQueuesOfTheExport() {
        Role role = roleOf(List.of(permission("/", "", "^amq\\.default$", "")));

        assertThat(role.allowWrite())
                .containsExactly("publish:amq.default", "publish:jobs", "publish:orders", "publish:orders-1f");
        assertThat(omissions)
                .singleElement()
                .matches(omission -> omission.reason().contains("default exchange"));
    }

    @Test
    void writingToAQueueAloneDoesNotPublishToIt() {
        Role role = roleOf(List.of(permission("/", "", "^(jobs|amq\\.topic)$", ".*")));

        assertThat(role.allowWrite()).containsExactly("publish:amq.topic", "publish:mqtt");
        assertThat(omissions).anySatisfy(omission -> {
            assertThat(omission.reason()).startsWith("Binding a queue");
            assertThat(omission.affected()).containsExactly("queue jobs");
        });
    }

    @Test
    void configuringWithoutTheRightToWriteIsReported() {
        Role role = roleOf(List.of(permission("/", "^jobs$", "", "")));

        assertThat(role.allowWrite()).isEmpty();
        assertThat(omissions).singleElement().satisfies(omission -> {
            assertThat(omission.reason()).contains("configure is \"^jobs$\"");
            assertThat(omission.affected()).containsExactly("queue jobs");
        });
    }

    @Test
    void fullAccessToTwoVirtualHostsDoesNotReachAThird() {
        Role role = roleOf(List.of(permission("/", ".*", ".*", ".*"), permission("shop", ".*", ".*", ".*")));

        assertThat(List.of("jobs", "orders-1f", "amq.topic", "amq.gen-1", "vhost.shop.new"))
                .allMatch(name -> role.mayRead(name) && role.mayWrite(name));
        assertThat(role.mayRead("vhost.bank.jobs") || role.mayWrite("vhost.bank.jobs"))
                .isFalse();
        assertThat(omissions).hasSize(2).allMatch(omission -> omission.reason().contains("other virtual host"));
    }

    @Test
    void anExchangeWithAColonIsAllowedByNameUnlessThatIsAnotherKindOfPattern() {
        List<Map<String, String>> exchanges = Stream.of("Orders.Contracts:OrderPaid", "publish:Orders", "topic:Orders")
                .map(name -> Map.of("name", name, "vhost", "/"))
                .toList();
        RabbitExport export = RabbitExport.of(
                Map.of(
                        "exchanges",
                        exchanges,
                        "permissions",
                        List.of(permission("/", "Orders.*", "Orders.*", "Orders.*"))),
                null);

        Role role = new RabbitRoles(export, _ -> new RolePrefix("", "vhost."), STATIONS).of("app", omissions);

        assertThat(role.allowWrite()).containsExactly("orders.contracts:orderpaid");
        assertThat(role.allowRead()).containsExactly("orders.contracts:orderpaid");
    }

    @Test
    void aTopicPermissionAlsoKeepsTheUserFromMqttTopics() {
        Map<String, String> topics =
                Map.of("user", "app", "vhost", "/", "exchange", "amq.topic", "write", "^dev1", "read", ".*");
        RabbitExport export = RabbitExport.of(
                Map.of(
                        "queues",
                        List.of(Map.of("name", "jobs", "vhost", "/")),
                        "permissions",
                        List.of(permission("/", ".*", ".*", ".*")),
                        "topic_permissions",
                        List.of(topics)),
                null);

        Role role = new RabbitRoles(export, _ -> new RolePrefix("", "vhost."), STATIONS).of("app", omissions);

        assertThat(role.mayWrite("amq.topic") || role.mayWrite("mqtt")).isFalse();
        assertThat(role.mayRead("mqtt")).isTrue();
    }

    @Test
    void anExpressionThatBacktracksWithoutEndIsNotEvaluated() {
        assertThat(RabbitRegex.filter("^(.*a){30}b", List.of("a".repeat(200)), name -> name))
                .isEmpty();
    }
}
