package dev.stationmaster.engine.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.engine.NodeConfig.Rights;
import dev.stationmaster.engine.NodeConfig.StaticUser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A security setting is either applied or stops the start.
class SecuritySettingsTest {
    private static final String HASH = "$2a$11$W2zko751KUvVy59mUTWmpOdWjpEm5qhcCZRd05GjI/sSOT.xtiHyG";

    @TempDir
    Path folder;

    @Test
    void appliesAuthorizationWithAllAliases() throws IOException {
        BareConfig config = read("""
                TOKEN = unrelated
                server_name: $TOKEN
                authorization {
                  PASS: %s
                  timeout: 4
                  permissions { pub: "public.>" }
                  users [
                    {username: ann, pass: $PASS}
                    {User: bob, password: pw, permission: {sub: {allow: ["jobs  workers"], deny: jobs.secret},
                                                           publish_allow_responses: {max: 0, ttl: 5s}}}
                  ]
                }
                """.formatted(HASH));
        Rights publicOnly = new Rights(List.of("public.>"), List.of(), List.of(), List.of(), 0, Duration.ZERO);
        Rights worker = new Rights(
                List.of(), List.of(), List.of("jobs workers"), List.of("jobs.secret"), 1, Duration.ofSeconds(5));
        assertThat(config.access().users())
                .containsExactly(new StaticUser("ann", HASH, "", publicOnly), new StaticUser("bob", "pw", "", worker));
        assertThat(config.access().token()).isEmpty();
        assertThat(config.limits().authTimeout()).isEqualTo(Duration.ofSeconds(4));
        assertThat(config.warnings()).isEmpty();
    }

    @Test
    void eachListenerHasItsOwnAddress() throws IOException {
        BareConfig config = read("""
                listen: 0.0.0.0:4333
                http: localhost:8333
                ws { listen: "[::1]:8443", no_tls: true }
                leaf { listen: 7433, host: 127.0.0.2 }
                """);
        assertThat(config.host()).hasValue("0.0.0.0");
        assertThat(config.port()).hasValue(4333);
        assertThat(config.monitorHost()).hasValue("localhost");
        assertThat(config.webSocketHost()).hasValue("::1");
        assertThat(config.leafs().listen().orElseThrow().host()).isEqualTo("127.0.0.2");
    }

    @Test
    void leafAuthorizationWithoutUsersFallsBackToThatOfClients() throws IOException {
        BareConfig config = read("token: t, leafnodes { port: 7422, authorization { timeout: 1 } }");
        assertThat(config.leafs().listen().orElseThrow().users()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            authorization { auth_callout { issuer: A } }                          | authorization.auth_callout
            authorization { token: "" }                                           | authorization.token
            authorization { token: "$2a$11$short" }                               | authorization.token
            authorization { password: pw }                                        | authorization.password
            authorization { users: [] }                                           | authorization.users
            authorization { default_permissions { publish: a } }                  | authorization.default_permissions
            authorization: true                                                   | authorization
            authorization { token: a }, Authorization { timeout: 1 }              | Authorization
            authorization { token: a }, token: b                                  | token
            users [{user: a, password: b, clients: [WEBSOCKET]}]                  | users[0].clients
            users [{user: a, password: b}, {user: a, password: c}]                | users[1].user
            users [{nkey: UABC}]                                                  | users[0].nkey
            users [{user: a, password: b, permissions: readonly}]                 | users[0].permissions
            users [{user: a, password: b, permissions {publish {except: a}}}]     | users[0].permissions.publish.except
            users [{user: a, password: b, permissions {pub {deny: a, deny: b}}}]  | users[0].permissions.pub.deny
            users [{user: a, password: b, permissions {pub {deny: "a b"}}}]       | users[0].permissions.pub.deny
            accounts { A { limits { max_conn: 1 } } }                             | accounts.A.limits
            accounts { A { exports [{stream: a, acounts: [B]}] } }                | accounts.A.exports[0].acounts
            accounts { A {}, B { imports [{stream {account: A, subject: a}}] } }  | accounts.B.imports[0]
            resolver: MEMORY                                                      | resolver
            operator: eyJx, resolver { type: full }                               | resolver
            operator: eyJx, resolver: MEM, authorization { token: t }             | authorization.token
            operator: missing.jwt, resolver: MEM                                  | operator
            trusted_keys: [OABC]                                                  | trusted_keys
            tls { pinned_certs: [abc] }                                           | tls.pinned_certs
            tls { min_version: "1.3" }                                            | tls.min_version
            tls { cert_file: missing.pem }                                        | tls.cert_file
            tls { require_client_certificate: true }                              | tls.require_client_certificate
            https_port: 8443                                                      | https_port
            jetstream { encryption_key: k }                                       | jetstream.encryption_key
            jetstream { tpm { keys_file: k } }                                    | jetstream.tpm
            websocket { port: 80, authorization { token: t } }                    | websocket.authorization
            websocket { port: 80, no_tls: false }                                 | websocket.no_tls
            websocket { allowedOrigins: ["https://a"] }                           | websocket.allowedOrigins
            cluster { permissions { import: a } }                                 | cluster.permissions
            cluster { authorization { token: t } }                                | cluster.authorization.token
            cluster { routes: ["tls://b:6222"] }                                  | cluster.routes[0]
            leafnodes { port: 1, authorization { password: pw } }                 | leafnodes.authorization.user
            token: t, leafnodes { port: 1, authorization { account: "$G" } }      | leafnodes.authorization.account
            leafnodes { remotes [{url: "leaf://h", creds: a.creds}] }             | leafnodes.remotes[0].creds
            gateway { port: 7222 }                                                | gateway
            mqtt { port: 1883 }                                                   | mqtt
            listen: 127.0.0.1:4222, host: 0.0.0.0                                 | listen
            password: pw                                                          | password
            verify: true                                                          | verify
            ssl { on: true }                                                      | ssl
            bind: 127.0.0.1                                                       | bind
            include: auth.conf                                                    | include
            zugang { wer: [{user: a}] }                                           | zugang
            """)
    void refusesWithKeyAndLine(String text, String key) {
        assertThatThrownBy(() -> read("# first line\n" + text))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("server.conf, line 2: '" + key + "' ");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "authorization: x",
                "token: x",
                "users: x",
                "accounts: x",
                "operator: x",
                "tls: x",
                "listen: x",
                "host: x",
                "no_auth_user: x",
                "default_permissions: x",
                "websocket {same_origin: x}",
                "jetstream {cipher: x}"
            })
    void refusesEveryDroppedDoubledOrSwappedLetter(String text) {
        int start = text.indexOf('{') + 1;
        int end = text.indexOf(':');
        List<String> typos = new ArrayList<>();
        for (int i = start; i < end; i++) {
            typos.add(text.substring(0, i) + text.substring(i + 1));
            typos.add(text.substring(0, i + 1) + text.substring(i));
            if (i + 1 < end && text.charAt(i) != text.charAt(i + 1)) {
                typos.add(text.substring(0, i) + text.charAt(i + 1) + text.charAt(i) + text.substring(i + 2));
            }
        }
        typos.remove("user: x");
        for (String typo : typos) {
            assertThatThrownBy(() -> read(typo), typo).hasMessageContaining("may be a security setting; did you mean");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "debug: true",
                "pid_file: /run/a.pid",
                "max_paylod: 1MB",
                "_comment: hello",
                "owner { team: payments }",
                "jetstream { max_buffered_msgs: 10 }",
                "port: 1, port: 2",
                "websocket { port: 80 }",
                "users [{user: guest}]",
                "users [{user: a, password: b, permissions { publish: [] }}]"
            })
    void onlyWarnsAboutTheRest(String text) throws IOException {
        assertThat(read(text).warnings()).singleElement().asString().contains("server.conf, line 1: '");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "authorization: hunter2",
                "users: hunter2",
                "token: [hunter2]",
                "users [{nkey: hunter2}]",
                "authorization { pasword: hunter2 }",
                "jetstream { key: hunter2 }",
                "leafnodes { remotes [{url: \"tls://a:hunter2@h\"}] }",
                "cluster { routes: [\"a:x@hunter2@h\"] }"
            })
    void errorsDoNotShowSecrets(String text) {
        assertThatThrownBy(() -> read(text)).hasMessageNotContaining("hunter2");
    }

    private BareConfig read(String text) throws IOException {
        return BareConfigFile.read(Files.writeString(folder.resolve("server.conf"), text), Map.of());
    }
}
