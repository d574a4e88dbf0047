package dev.stationmaster.gateway.api;

import static dev.stationmaster.gateway.endpoint.Permission.Global.AUTHENTICATED;
import static dev.stationmaster.gateway.endpoint.Permission.Global.LOGIN;
import static dev.stationmaster.gateway.endpoint.Permission.Global.PUBLIC;

import dev.stationmaster.gateway.compat.AnswerForms;
import dev.stationmaster.gateway.compat.RequestForms;
import dev.stationmaster.gateway.compat.SessionView;
import dev.stationmaster.gateway.contract.DoneView;
import dev.stationmaster.gateway.endpoint.ApiEndpoint;
import dev.stationmaster.gateway.endpoint.AuditEvent;
import dev.stationmaster.gateway.endpoint.Parameter;

/// Login, logout and sign-up.
public final class SessionEndpoints {
    public static final String COOKIE = "memphis-jwt-refresh-token";

    public static final ApiEndpoint<RequestForms.Login, SessionView> LOG_IN = ApiEndpoint.post(
                    "/api/usermgmt/login", LOGIN, AuditEvent.NONE)
            .summary("Log in as a management user")
            .accepts(RequestForms.Login.class)
            .returns(SessionView.class)
            .errors(400, 401, 429);

    public static final ApiEndpoint<Void, SessionView> REFRESH = ApiEndpoint.post(
                    "/api/usermgmt/refreshToken", LOGIN, AuditEvent.NONE)
            .summary("Get a new access token with the refresh cookie")
            .parameters(Parameter.header("Cookie", COOKIE + "=…, as set by the login response"))
            .returns(SessionView.class)
            .errors(401);

    public static final ApiEndpoint<Void, DoneView> LOG_OUT = ApiEndpoint.post(
                    "/api/console/logout", PUBLIC, AuditEvent.NONE)
            .summary("Log out a browser by clearing its refresh cookie")
            .returns(DoneView.class);

    public static final ApiEndpoint<Void, AnswerForms.SignUpFlag> GET_SIGN_UP_FLAG = ApiEndpoint.get(
                    "/api/usermgmt/getSignUpFlag", PUBLIC)
            .summary("Check whether sign-up is enabled")
            .returns(AnswerForms.SignUpFlag.class);

    public static final ApiEndpoint<RequestForms.SignUp, SessionView> SIGN_UP = ApiEndpoint.post(
                    "/api/usermgmt/addUserSignUp",
                    LOGIN,
                    AuditEvent.of("user-add", "User {username} signed up", "username"))
            .summary("Create the first management user and log in, while sign-up is enabled")
            .accepts(RequestForms.SignUp.class)
            .returns(SessionView.class)
            .errors(400, 406);

    public static final ApiEndpoint<Void, AnswerForms.Done> SEND_TRACE = ApiEndpoint.post(
                    "/api/usermgmt/sendTrace", AUTHENTICATED, AuditEvent.NONE)
            .summary("Accept and discard usage analytics from older clients")
            .returns(AnswerForms.Done.class);

    private SessionEndpoints() {}
}
