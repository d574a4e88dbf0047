package dev.stationmaster.gateway.rest;

import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.auth.Login;
import dev.stationmaster.gateway.auth.Login.Lifetimes;
import dev.stationmaster.gateway.auth.Revocations;
import dev.stationmaster.gateway.auth.Tokens;
import dev.stationmaster.gateway.http.Request;
import dev.stationmaster.gateway.http.Response;
import dev.stationmaster.metadata.MetadataException;
import java.util.List;
import java.util.Map;

/// `/auth/authenticate`, `/auth/refreshToken` and `/auth/logout`.
final class AuthRoutes {
    private static final String LOGIN_FIELDS =
            "username, password and connection_token must be strings, account_id must be a number";
    private static final String REFRESH_FIELDS = "jwt_refresh_token must be a string";

    private final Login login;
    private final Revocations revocations;

    AuthRoutes(Login login, Revocations revocations) {
        this.login = login;
        this.revocations = revocations;
    }

    Response authenticate(Request request) {
        Fields body = fields(request, LOGIN_FIELDS);
        String username = body.text("username");
        if (username.isEmpty()) {
            return Answers.message(400, List.of(Map.of("field", "Username", "reason", "required")));
        }
        try {
            long account = body.number("account_id");
            Login.Shown shown = new Login.Shown(
                    request.head().address().getHostAddress(),
                    username,
                    body.text("password"),
                    body.text("connection_token"),
                    account == 0 ? queryNumber(request) : account);
            return Response.json(200, Json.bytes(login.authenticate(shown, lifetimes(body), request::isCallerGone)));
        } catch (RuntimeException e) {
            return Answers.ofLogin(e);
        }
    }

    Response refresh(Request request) {
        Fields body = fields(request, REFRESH_FIELDS);
        try {
            return Response.json(200, Json.bytes(login.refresh(body.text("jwt_refresh_token"), lifetimes(body))));
        } catch (RuntimeException e) {
            return Answers.ofLogin(e);
        }
    }

    /// Ends the login of the token that is sent, with all that was renewed from it.
    Response logOut(Request request) {
        try {
            revocations.logOut(request.caller(Tokens.Checked.class));
            return Answers.message(200, "Logged out");
        } catch (MetadataException e) {
            if (e.fault().isPresent()) {
                return Answers.message(503, "Cannot log out. " + e.getMessage());
            }
            if (e.kind() != MetadataException.Kind.UNAVAILABLE) {
                throw e;
            }
            return Answers.message(503, "Cannot log out because the database is unavailable; try again later");
        }
    }

    private static Lifetimes lifetimes(Fields body) {
        return new Lifetimes(body.number("token_expiry_in_minutes"), body.number("refresh_token_expiry_in_minutes"));
    }

    private static Fields fields(Request request, String expected) {
        String type = request.headers().first("Content-Type").orElse("");
        String explanation = "The request body is missing fields or has fields of the wrong type: " + expected
                + ", and token_expiry_in_minutes and refresh_token_expiry_in_minutes must be numbers."
                + " Send it as application/json";
        return Fields.of(type, request.body(), Answers.message(400, explanation));
    }

    private static long queryNumber(Request request) {
        try {
            return Math.max(0, Long.parseLong(request.query("accountId").orElse("0")));
        } catch (NumberFormatException _) {
            return 0;
        }
    }
}
