package dev.stationmaster.engine.auth;

import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/// The restrictions that account and user JWTs place on a correctly signed user. A user with a restriction that the
/// broker cannot enforce is refused.
final class JwtRestrictions {
    private static final List<String> UNSUPPORTED =
            List.of("src", "times", "allowed_connection_types", "proxy_required");

    private JwtRestrictions() {}

    /// Why the user may not connect; empty if they may.
    static Optional<String> refusal(SignedClaims user, SignedClaims account) {
        JsonNode claims = effectiveClaims(user, account);
        if (isRevoked(user, account)) {
            return Optional.of("it is revoked");
        }
        if (user.nats().path("bearer_token").asBoolean(false)
                && account.nats().path("limits").path("disallow_bearer").asBoolean(false)) {
            return Optional.of("the account does not allow bearer tokens");
        }
        if (claims.path("pub").toString().contains("{{")
                || claims.path("sub").toString().contains("{{")) {
            return Optional.of("permission templates are not supported");
        }
        return UNSUPPORTED.stream()
                .filter(claim -> isSet(claims.path(claim)))
                .findFirst()
                .map(claim -> "the restriction '" + claim + "' is not supported");
    }

    /// The template of the scoped signing key that issued the JWT, or else the user's own claims.
    static JsonNode effectiveClaims(SignedClaims user, SignedClaims account) {
        return account.nats()
                .path("signing_keys")
                .valueStream()
                .filter(key -> key.isObject() && key.path("key").asString("").equals(user.issuer()))
                .findFirst()
                .map(scope -> scope.path("template"))
                .orElse(user.nats());
    }

    /// A revocation covers the JWTs of one user, or of all (`*`), that were issued up to its time.
    private static boolean isRevoked(SignedClaims user, SignedClaims account) {
        JsonNode revocations = account.nats().path("revocations");
        long issuedAt = user.json().path("iat").asLong(0);
        return revocations.path(user.subject()).asLong(-1) >= issuedAt
                || revocations.path("*").asLong(-1) >= issuedAt;
    }

    private static boolean isSet(JsonNode claim) {
        return claim.isContainer() ? !claim.isEmpty() : !List.of("", "false").contains(claim.asString(""));
    }
}
