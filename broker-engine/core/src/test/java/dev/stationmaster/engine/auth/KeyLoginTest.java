package dev.stationmaster.engine.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.engine.NodeConfig.Access;
import dev.stationmaster.engine.NodeConfig.Rights;
import dev.stationmaster.engine.NodeConfig.StaticUser;
import dev.stationmaster.engine.auth.Credentials.Proof;
import dev.stationmaster.metadata.PasswordCheck;
import io.nats.client.NKey;
import io.nats.client.support.JwtUtils;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Keys and JWTs made by the Java client's own code.
class KeyLoginTest {
    private static final String NONCE = "abcdefghijk";

    @Test
    void theHolderOfAKnownKeyConnects() throws Exception {
        NKey user = NKey.createUser(null);
        BareAccess access = new BareAccess(
                new Access(false, "", "", "", List.of(new StaticUser("", "", text(user.getPublicKey()), Rights.ALL))),
                "",
                new PasswordCheck());
        assertThat(access.required()).isTrue();
        assertThat(access.challenges()).isTrue();
        assertThat(login(access, proof(user, "", NONCE))).isEqualTo(text(user.getPublicKey()));
        assertThat(login(access, proof(user, "", "another nonce"))).isEqualTo("denied");
        assertThat(login(access, proof(NKey.createUser(null), "", NONCE))).isEqualTo("denied");
        assertThat(login(access, Proof.NONE)).isEqualTo("denied");
    }

    @Test
    void aKeyWithAWrongLetterOrSumIsNone() throws Exception {
        String key = text(NKey.createUser(null).getPublicKey());
        assertThat(parse(key)).isTrue();
        assertThat(parse(key.substring(0, 54) + (key.endsWith("AA") ? "BB" : "AA")))
                .isFalse();
        assertThat(parse("A" + key.substring(1))).isFalse();
        assertThat(parse("UABC")).isFalse();
        assertThat(parse(key.toLowerCase(java.util.Locale.ROOT))).isFalse();
    }

    @Test
    void usersOfAnOperatorsAccountConnectWithTheirJwt() throws Exception {
        NKey operator = NKey.createOperator(null);
        NKey account = NKey.createAccount(null);
        String accountId = text(account.getPublicKey());
        OperatorAccess access = access(operator, "", Map.of(accountId, accountJwt(operator, account)));
        NKey user = NKey.createUser(null);
        assertThat(access.limits()).isEqualTo(new AccountLimits(0, 1000, 3, -1, -1, -1, -1, false));
        String jwt = JwtUtils.issueUserJWT(account, accountId, text(user.getPublicKey()), "ann", null);
        assertThat(login(access, proof(user, jwt, NONCE))).isEqualTo(text(user.getPublicKey()));
        assertThat(login(access, proof(user, jwt, "another nonce"))).isEqualTo("denied");
        assertThat(login(access, proof(NKey.createUser(null), jwt, NONCE))).isEqualTo("denied");

        NKey stranger = NKey.createAccount(null);
        String forged = JwtUtils.issueUserJWT(stranger, accountId, text(user.getPublicKey()), "ann", null);
        assertThat(login(access, proof(user, forged, NONCE))).isEqualTo("denied");
        String old = JwtUtils.issueUserJWT(
                account, accountId, text(user.getPublicKey()), "ann", Duration.ofSeconds(1), null, 1_000_000);
        assertThat(login(access, proof(user, old, NONCE))).isEqualTo("denied");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'revocations': {'USER': 99}             | 'src': []                                 | true
            'revocations': {'USER': 100}            | 'src': []                                 | false
            'revocations': {'*': 200}               | 'src': []                                 | false
            'limits': {}                            | 'bearer_token': true                      | true
            'limits': {'disallow_bearer': true}     | 'bearer_token': true                      | false
            'limits': {}                            | 'src': ['10.0.0.0/8']                     | false
            'limits': {}                            | 'allowed_connection_types': ['WEBSOCKET'] | false
            """)
    void restrictionsInJwtsAreNotIgnored(String accountClaims, String userClaims, boolean admitted) throws Exception {
        NKey operator = NKey.createOperator(null);
        NKey account = NKey.createAccount(null);
        NKey user = NKey.createUser(null);
        String userId = text(user.getPublicKey());
        String accountJwt = signed(operator, account, accountClaims.replace("USER", userId));
        OperatorAccess access = access(operator, "", Map.of(text(account.getPublicKey()), accountJwt));
        assertThat(login(access, proof(user, signed(account, user, userClaims), NONCE)))
                .isEqualTo(admitted ? userId : "denied");
    }

    @Test
    void aScopedSigningKeyDeterminesThePermissions() throws Exception {
        NKey operator = NKey.createOperator(null);
        NKey account = NKey.createAccount(null);
        NKey scoped = NKey.createAccount(null);
        NKey user = NKey.createUser(null);
        String accountId = text(account.getPublicKey());
        String scope =
                "'signing_keys': [{'kind': 'user_scope', 'key': '%s', 'template': {'pub': {'allow': ['team.>']}}}]"
                        .formatted(text(scoped.getPublicKey()));
        String jwt = signed(scoped, user, "'issuer_account': '" + accountId + "'");
        List<Verdict> verdicts = new ArrayList<>();
        access(operator, "", Map.of(accountId, signed(operator, account, scope)))
                .authenticate(new Credentials("", "", "", "", proof(user, jwt, NONCE)), verdicts::add);
        Permissions permissions = ((Verdict.Granted) verdicts.getFirst()).permissions();
        assertThat(permissions.mayPublish("team.a")).isTrue();
        assertThat(permissions.mayPublish("other")).isFalse();
    }

    @Test
    void usersOfTheSystemAccountAreRefused() throws Exception {
        NKey operator = NKey.createOperator(null);
        NKey account = NKey.createAccount(null);
        String accountId = text(account.getPublicKey());
        OperatorAccess access = access(operator, accountId, Map.of(accountId, accountJwt(operator, account)));
        NKey user = NKey.createUser(null);
        String jwt = JwtUtils.issueUserJWT(account, accountId, text(user.getPublicKey()), "ann", null);
        assertThat(login(access, proof(user, jwt, NONCE))).isEqualTo("denied");
    }

    @Test
    void accountsOfAnotherOperatorAreRefusedAtStart() throws Exception {
        NKey account = NKey.createAccount(null);
        String id = text(account.getPublicKey());
        NKey operator = NKey.createOperator(null);
        String strange = accountJwt(NKey.createOperator(null), account);
        assertThatThrownBy(() -> access(operator, "", Map.of(id, strange))).hasMessageContaining(id);
    }

    private static OperatorAccess access(NKey operator, String system, Map<String, String> accounts) throws Exception {
        return new OperatorAccess(
                selfSigned(operator), system, accounts, () -> java.time.Instant.ofEpochSecond(2_000_000_000L));
    }

    private static String selfSigned(NKey operator) throws Exception {
        return jwt(operator, operator, "operator");
    }

    private static String accountJwt(NKey operator, NKey account) throws Exception {
        return jwt(operator, account, "account");
    }

    private static String jwt(NKey issuer, NKey subject, String type) throws Exception {
        return signed(
                issuer,
                subject,
                "'type':'" + type + "','version':2,'limits':{'mem_storage':0,'disk_storage':1000,'streams':3}");
    }

    /// @param natsClaims members of the `nats` object, with ' for "
    private static String signed(NKey issuer, NKey subject, String natsClaims) throws Exception {
        String head = base64("{\"typ\":\"JWT\",\"alg\":\"ed25519-nkey\"}".getBytes(StandardCharsets.UTF_8));
        String claims = "{'iss':'%s','sub':'%s','iat':100,'nats':{%s}}"
                .formatted(text(issuer.getPublicKey()), text(subject.getPublicKey()), natsClaims)
                .replace('\'', '"');
        String signed = head + "." + base64(claims.getBytes(StandardCharsets.UTF_8));
        return signed + "." + base64(issuer.sign(signed.getBytes(StandardCharsets.US_ASCII)));
    }

    private static Proof proof(NKey user, String jwt, String signedNonce) throws Exception {
        byte[] signature = user.sign(signedNonce.getBytes(StandardCharsets.US_ASCII));
        return new Proof(text(user.getPublicKey()), jwt, base64(signature), NONCE);
    }

    private static String login(Authenticator door, Proof proof) {
        List<String> answers = new ArrayList<>();
        door.authenticate(
                new Credentials("", "", "", "", proof),
                verdict -> answers.add(verdict instanceof Verdict.Granted granted ? granted.user() : "denied"));
        return answers.getFirst();
    }

    private static boolean parse(String key) {
        return dev.stationmaster.engine.auth.NKey.parse(key, dev.stationmaster.engine.auth.NKey.Kind.USER)
                .isPresent();
    }

    private static String base64(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    private static String text(char[] chars) {
        return new String(chars);
    }
}
