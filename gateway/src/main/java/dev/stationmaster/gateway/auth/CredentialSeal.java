package dev.stationmaster.gateway.auth;

import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.broker.Credentials;
import java.util.Map;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/// Encrypts the secrets of a login into a claim, bound to the user and account that the token names. Thread-safe.
final class CredentialSeal {
    private final Seal seal;

    CredentialSeal(String secret) {
        seal = new Seal(secret, "credentials");
    }

    String seal(Credentials credentials) {
        return seal.close(
                Json.bytes(Map.of("p", credentials.password(), "t", credentials.connectionToken())),
                boundTo(credentials.username(), credentials.accountId()));
    }

    /// @throws UnauthorizedException when the text was not sealed by us for this user
    Credentials open(String text, String username, long accountId) {
        byte[] clear = seal.open(text, boundTo(username, accountId))
                .orElseThrow(
                        () -> new UnauthorizedException("the credentials claim cannot be decrypted with this secret"));
        try {
            JsonNode json = Json.mapper().readTree(clear);
            return new Credentials(
                    username, json.path("p").asString(""), json.path("t").asString(""), accountId);
        } catch (JacksonException _) {
            throw new UnauthorizedException("malformed credentials claim");
        }
    }

    private static String boundTo(String username, long accountId) {
        return accountId + "/" + username;
    }
}
