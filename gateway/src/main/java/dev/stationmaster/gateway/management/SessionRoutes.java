package dev.stationmaster.gateway.management;

import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.api.SessionEndpoints;
import dev.stationmaster.gateway.auth.AdminTokens;
import dev.stationmaster.gateway.auth.UserLogin;
import dev.stationmaster.gateway.compat.AnswerForms;
import dev.stationmaster.gateway.compat.ClusterSettings;
import dev.stationmaster.gateway.compat.RequestForms;
import dev.stationmaster.gateway.compat.SessionView;
import dev.stationmaster.gateway.contract.DoneView;
import dev.stationmaster.gateway.http.Response;
import dev.stationmaster.gateway.user.SignUp;
import dev.stationmaster.metadata.User;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import tools.jackson.databind.node.ObjectNode;

/// `/api/usermgmt/*`: login, refresh and sign-up.
public final class SessionRoutes {
    private static final String COOKIE = SessionEndpoints.COOKIE;
    private static final String GUARDS = "; HttpOnly; SameSite=Strict; Max-Age=";

    private final UserLogin login;
    private final SignUp signUp;
    private final ClusterSettings settings;
    private final Supplier<SessionView.Endpoints> endpoints;
    private final Function<User, String> feedTickets;

    /// @param feedTickets issues a user's password for the feed
    public SessionRoutes(
            UserLogin login,
            SignUp signUp,
            ClusterSettings settings,
            Function<User, String> feedTickets,
            Supplier<SessionView.Endpoints> endpoints) {
        this.login = login;
        this.signUp = signUp;
        this.settings = settings;
        this.feedTickets = feedTickets;
        this.endpoints = endpoints;
    }

    public void addTo(ApiRouter router) {
        router.addRaw(SessionEndpoints.LOG_IN, this::login);
        router.addRaw(SessionEndpoints.REFRESH, this::refresh);
        router.addRaw(
                SessionEndpoints.LOG_OUT,
                request -> withCookies(request, Response.json(200, Json.bytes(DoneView.OK)), "", 0));
        router.add(SessionEndpoints.GET_SIGN_UP_FLAG, _ -> new AnswerForms.SignUpFlag(signUp.isOpen()));
        router.addRaw(SessionEndpoints.SIGN_UP, this::signUp);
        router.add(SessionEndpoints.SEND_TRACE, _ -> new AnswerForms.Done());
    }

    private Response login(ApiRequest<RequestForms.Login> request) {
        ObjectNode body = request.json("username", "password");
        String username = Bodies.text(body, "username");
        String password = Bodies.text(body, "password");

        return session(request, login.login(request.http().head().address().getHostAddress(), username, password));
    }

    private Response signUp(ApiRequest<RequestForms.SignUp> request) throws InterruptedException {
        RequestForms.SignUp body = request.compatBody("username", "password");
        signUp.createUser(body.username(), body.password(), Objects.requireNonNullElse(body.fullName(), ""));
        return session(
                request,
                login.login(request.http().head().address().getHostAddress(), body.username(), body.password()));
    }

    private Response refresh(ApiRequest<Void> request) {
        return session(
                request,
                login.refresh(cookie(request, ownCookie())
                        .or(() -> cookie(request, COOKIE))
                        .orElseThrow(Refusal::unauthorized)));
    }

    private Response session(ApiRequest<?> request, UserLogin.LoggedIn loggedIn) {
        SessionView view =
                SessionView.of(loggedIn, settings.forSession(), feedTickets.apply(loggedIn.user()), endpoints.get());
        return withCookies(
                request,
                Response.json(200, Json.bytes(view)),
                loggedIn.refreshToken(),
                AdminTokens.REFRESH_LIFETIME.toSeconds());
    }

    /// Browsers do not tell the ports of a host apart: one of the two has our port in its name, so that the sessions of
    /// several clusters on one machine live side by side.
    private Response withCookies(ApiRequest<?> request, Response response, String token, long seconds) {
        boolean isSecure = endpoints.get().hasTls()
                || request.http().head().client().httpsOrigin().isPresent();
        String path = request.http().head().pathPrefix().orElse("/");
        String value = "=" + token + "; Path=" + path + GUARDS + seconds + (isSecure ? "; Secure" : "");
        return response.with("Set-Cookie", COOKIE + value).with("Set-Cookie", ownCookie() + value);
    }

    private String ownCookie() {
        return "stationmaster-" + endpoints.get().api();
    }

    private static Optional<String> cookie(ApiRequest<?> request, String name) {
        String header = request.http().headers().first("Cookie").orElse("");
        for (String pair : header.split(";")) {
            String trimmed = pair.strip();
            if (trimmed.startsWith(name + "=")) {
                return Optional.of(trimmed.substring(name.length() + 1));
            }
        }
        return Optional.empty();
    }
}
