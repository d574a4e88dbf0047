package dev.stationmaster.gateway.auth;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jose.crypto.MACVerifier;
import com.nimbusds.jose.util.Base64URL;
import dev.stationmaster.gateway.Json;
import java.text.ParseException;
import java.time.Instant;
import java.util.Arrays;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// A JSON Web Token that was found good. Ours are signed with HS256; HS384 and HS512 are taken too.
record Jwt(JsonNode claims, Instant expiresAt, String signature) {
    private static final JWSHeader HEADER =
            new JWSHeader.Builder(JWSAlgorithm.HS256).type(JOSEObjectType.JWT).build();

    /// The smallest block of the three hashes.
    private static final int KEY_BYTES_MIN = 64;

    static ObjectNode expiringAt(Instant time) {
        return Json.mapper().createObjectNode().put("exp", time.getEpochSecond());
    }

    static String sign(ObjectNode claims, byte[] secret) {
        JWSObject token = new JWSObject(HEADER, new Payload(Json.bytes(claims)));
        try {
            token.sign(new MACSigner(key(secret)));
        } catch (JOSEException e) {
            throw new IllegalStateException("HMAC-SHA-256 is not available in this Java runtime", e);
        }
        return token.serialize();
    }

    /// @throws UnauthorizedException when it is none, not signed with that secret, or not valid now
    static Jwt verify(String token, byte[] secret, Instant now) {
        JsonNode claims;
        String signature;
        try {
            JWSObject signed = JWSObject.parse(token);
            // The library passes over signs that are not of base64, but a token must have one spelling.
            signature = Base64URL.encode(signed.getSignature().decode()).toString();
            if (!token.endsWith("." + signature) || !signed.verify(new MACVerifier(key(secret)))) {
                throw new UnauthorizedException("invalid token signature");
            }
            claims = Json.mapper().readTree(signed.getPayload().toBytes());
        } catch (ParseException | JOSEException | RuntimeException e) {
            // Of all kinds, since the header is a stranger's.
            throw new UnauthorizedException("malformed token: " + e.getMessage());
        }
        long second = now.getEpochSecond();
        long expires = Math.min(seconds(claims.path("exp")), Instant.MAX.getEpochSecond());
        if (second >= expires || second < seconds(claims.path("nbf"))) {
            throw new UnauthorizedException("the token is expired, not yet valid, or has no exp claim");
        }
        return new Jwt(claims, Instant.ofEpochSecond(expires), signature);
    }

    /// A time may have a fraction (RFC 7519); 0 for what is none.
    private static long seconds(JsonNode time) {
        return time.isNumber() ? time.numberValue().longValue() : 0;
    }

    /// The library refuses short secrets, which older gateways had. HMAC fills them with zeros itself (RFC 2104).
    private static byte[] key(byte[] secret) {
        return Arrays.copyOf(secret, Math.max(secret.length, KEY_BYTES_MIN));
    }

    /// `""` where the claim is missing or no text.
    String text(String claim) {
        return claims.path(claim).stringValueOpt().orElse("");
    }

    /// 0 where the claim is missing or no whole number.
    long number(String claim) {
        return claims.path(claim).longValue(0);
    }
}
