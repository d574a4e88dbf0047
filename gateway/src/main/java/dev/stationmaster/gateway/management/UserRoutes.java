package dev.stationmaster.gateway.management;

import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.auth.AdminTokens;
import dev.stationmaster.gateway.auth.UserLogin;
import dev.stationmaster.gateway.compat.AnswerForms;
import dev.stationmaster.gateway.compat.RequestForms;
import dev.stationmaster.gateway.compat.SessionView;
import dev.stationmaster.gateway.contract.DoneView;
import dev.stationmaster.gateway.http.Parameter;
import dev.stationmaster.gateway.http.Request;
import dev.stationmaster.gateway.http.Response;
import dev.stationmaster.gateway.http.Route;
import dev.stationmaster.gateway.http.Router;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import tools.jackson.databind.node.ObjectNode;

/// `/api/usermgmt/*`: login and refresh.
public final class UserRoutes {
    private static final String COOKIE = "memphis-jwt-refresh-token";
    private static final String GUARDS = "; HttpOnly; SameSite=Strict; Max-Age=";

    private final UserLogin login;
    private final Supplier<SessionView.Endpoints> endpoints;

    public UserRoutes(UserLogin login, Supplier<SessionView.Endpoints> endpoints) {
        this.login = login;
        this.endpoints = endpoints;
    }

    public void addTo(Router router) {
        router.add(Route.post("/api/usermgmt/login", this::login)
                        .login()
                        .says("Log in as a management user")
                        .takes(RequestForms.Login.class)
                        .answers(SessionView.class)
                        .refuses(400, 401, 429))
                .add(Route.post("/api/usermgmt/refreshToken", this::refresh)
                        .login()
                        .says("Get a new access token with the refresh cookie")
                        .with(Parameter.header("Cookie", COOKIE + "=…, as set by the login response"))
                        .answers(SessionView.class)
                        .refuses(401))
                .add(Route.post(
                                "/api/console/logout",
                                request -> withCookies(request, Response.json(200, Json.bytes(DoneView.OK)), "", 0))
                        .open()
                        .says("Log out a browser by clearing its refresh cookie")
                        .answers(DoneView.class))
                .add(Route.get("/api/usermgmt/getSignUpFlag", _ -> json(new AnswerForms.SignUpFlag(false)))
                        .open()
                        .says("Check whether sign-up is enabled")
                        .answers(AnswerForms.SignUpFlag.class))
                .add(Route.post("/api/usermgmt/sendTrace", _ -> json(new AnswerForms.Done()))
                        .says("Accept and discard usage analytics from older clients")
                        .answers(AnswerForms.Done.class));
    }

    private Response login(Request request) {
        ObjectNode body = Bodies.object(request);
        String username = Bodies.text(body, "username");
        String password = Bodies.text(body, "password");
        List<Map<String, String>> missing = new ArrayList<>();
        if (username.isEmpty()) {
            missing.add(Map.of("field", "username", "reason", "required"));
        }
        if (password.isEmpty()) {
            missing.add(Map.of("field", "password", "reason", "required"));
        }
        if (!missing.isEmpty()) {
            return Response.json(400, Json.bytes(Map.of("message", missing)));
        }
        return session(request, login.login(request.head().address().getHostAddress(), username, password));
    }

    private Response refresh(Request request) {
        return session(
                request,
                login.refresh(cookie(request, ownCookie())
                        .or(() -> cookie(request, COOKIE))
                        .orElseThrow(Refusal::unauthorized)));
    }

    private Response session(Request request, UserLogin.LoggedIn loggedIn) {
        return withCookies(
                request,
                Response.json(200, Json.bytes(SessionView.of(loggedIn, endpoints.get()))),
                loggedIn.refreshToken(),
                AdminTokens.REFRESH_LIFETIME.toSeconds());
    }

    /// Browsers do not tell the ports of a host apart: one of the two has our port in its name, so that the sessions of
    /// several clusters on one machine live side by side.
    private Response withCookies(Request request, Response response, String token, long seconds) {
        boolean isSecure = endpoints.get().hasTls()
                || request.head().client().httpsOrigin().isPresent();
        String path = request.head().pathPrefix().orElse("/");
        String value = "=" + token + "; Path=" + path + GUARDS + seconds + (isSecure ? "; Secure" : "");
        return response.with("Set-Cookie", COOKIE + value).with("Set-Cookie", ownCookie() + value);
    }

    private String ownCookie() {
        return "stationmaster-" + endpoints.get().api();
    }

    private static Response json(Object value) {
        return Response.json(200, Json.bytes(value));
    }

    private static Optional<String> cookie(Request request, String name) {
        String header = request.headers().first("Cookie").orElse("");
        for (String pair : header.split(";")) {
            String trimmed = pair.strip();
            if (trimmed.startsWith(name + "=")) {
                return Optional.of(trimmed.substring(name.length() + 1));
            }
        }
        return Optional.empty();
    }
}
