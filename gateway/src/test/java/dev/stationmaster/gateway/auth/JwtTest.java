package dev.stationmaster.gateway.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.auth0.jwt.JWT;
import com.auth0.jwt.algorithms.Algorithm;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Against another library.
class JwtTest {
    private static final Instant NOW = Instant.parse("2026-01-02T03:04:05Z");
    private static final Instant LATER = NOW.plusSeconds(60);
    private static final byte[] SECRET = {1, 2, 3};

    @ParameterizedTest
    @ValueSource(ints = {1, 31, 64, 65, 128, 200})
    void secretsOfAnyLengthSignAsElsewhere(int length) {
        byte[] secret = "s".repeat(length).getBytes(StandardCharsets.US_ASCII);
        for (Algorithm algorithm :
                List.of(Algorithm.HMAC256(secret), Algorithm.HMAC384(secret), Algorithm.HMAC512(secret))) {
            String token =
                    JWT.create().withClaim("name", "ü").withExpiresAt(LATER).sign(algorithm);
            assertThat(Jwt.verify(token, secret, NOW).text("name")).isEqualTo("ü");
            assertRefused(token, NOW);
        }
        String ours = Jwt.sign(Jwt.expiringAt(LATER), secret);
        Algorithm.HMAC256(secret).verify(JWT.decode(ours));
        assertThat(JWT.decode(ours).getExpiresAtAsInstant()).isEqualTo(LATER);
    }

    @Test
    void aTokenHoldsFromItsBeginningUntilItsEndAndMustHaveOne() {
        String token = JWT.create().withNotBefore(NOW).withExpiresAt(LATER).sign(Algorithm.HMAC256(SECRET));
        assertThat(Jwt.verify(token, SECRET, NOW).expiresAt()).isEqualTo(LATER);
        assertRefused(token, NOW.minusMillis(1));
        assertRefused(token, LATER);
        assertRefused(JWT.create().withClaim("name", "a").sign(Algorithm.HMAC256(SECRET)), NOW);
        assertRefused(JWT.create().withClaim("exp", "9999999999").sign(Algorithm.HMAC256(SECRET)), NOW);
    }

    @Test
    void timesMayHaveFractions() {
        String token = JWT.create()
                .withClaim("nbf", NOW.getEpochSecond() + 0.25)
                .withClaim("exp", LATER.getEpochSecond() + 0.25)
                .sign(Algorithm.HMAC256(SECRET));
        assertThat(Jwt.verify(token, SECRET, NOW).expiresAt()).isEqualTo(LATER);
        assertRefused(token, NOW.minusSeconds(1));
    }

    @Test
    void noOtherSpellingOfATokenIsTaken() {
        String token = Jwt.sign(Jwt.expiringAt(LATER), SECRET);
        for (int at = 0; at <= token.length(); at++) {
            for (String sign : List.of("A", "B", "=", ".", "!", "é")) {
                assertRefused(token.substring(0, at) + sign + token.substring(at), NOW);
            }
            if (at < token.length()) {
                assertRefused(token.substring(0, at), NOW);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"alg\":\"none\"}",
                "{\"alg\":\"RS256\"}",
                "{\"alg\":null}",
                "{\"alg\":1}",
                "{\"alg\":\"HS256\",\"crit\":[null]}",
                "{\"alg\":\"HS256\",\"jwk\":{\"kty\":\"RSA\",\"oth\":[{}]}}",
                "{\"alg\":\"HS256\",\"x5c\":[1]}",
                "null",
                "[]",
                ""
            })
    void whateverAStrangerPutsIntoTheHeaderIsOnlyRefused(String header) {
        String good = Jwt.sign(Jwt.expiringAt(LATER), SECRET);
        String head = Base64.getUrlEncoder().withoutPadding().encodeToString(header.getBytes(StandardCharsets.UTF_8));
        assertRefused(head + good.substring(good.indexOf('.')), NOW);
        assertRefused(head + good.substring(good.indexOf('.'), good.lastIndexOf('.') + 1), NOW);
    }

    private static void assertRefused(String token, Instant now) {
        assertThatThrownBy(() -> Jwt.verify(token, SECRET, now), "%s", token).isInstanceOf(UnauthorizedException.class);
    }
}
