package dev.stationmaster.desktop.link;

import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.Patience;
import dev.stationmaster.gateway.api.MonitoringEndpoints;
import dev.stationmaster.gateway.api.SessionEndpoints;
import dev.stationmaster.gateway.compat.RequestForms;
import dev.stationmaster.metadata.Release;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.channels.UnresolvedAddressException;
import java.security.cert.CertificateException;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;

/// Checks an address and a login step by step, so that each failure has its own cause. The password is sent only
/// after the server has passed TLS verification and responded as a gateway. Blocks.
public final class RemoteLogin {
    private static final Pattern MAJOR_MINOR = Pattern.compile("^\\d+\\.\\d+");

    private RemoteLogin() {}

    public static LoginResult attempt(Credentials credentials, boolean acceptsOtherVersion)
            throws InterruptedException {
        HttpClient.Builder builder =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(Patience.READ);
        try {
            credentials.context().ifPresent(builder::sslContext);
        } catch (LinkException unusable) {
            return new LoginResult.Failed(
                    LoginResult.Reason.TLS_FILES, unusable.problem().message());
        }
        try (HttpClient http = builder.build()) {
            HttpResponse<String> info = http.send(
                    request(credentials, MonitoringEndpoints.GET_CLUSTER_INFO.path())
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
            String version = info.statusCode() == 200 ? version(info.body()) : "";
            if (version.isEmpty()) {
                return new LoginResult.Failed(LoginResult.Reason.NOT_A_GATEWAY, "HTTP " + info.statusCode());
            }
            String own = Release.current().version();
            return acceptsOtherVersion || majorMinor(version).equals(majorMinor(own))
                    ? logIn(http, credentials)
                    : new LoginResult.OtherVersion(version, own);
        } catch (IOException failure) {
            return diagnose(credentials.api(), failure);
        }
    }

    private static LoginResult logIn(HttpClient http, Credentials credentials)
            throws IOException, InterruptedException {
        String body =
                Json.mapper().writeValueAsString(new RequestForms.Login(credentials.user(), credentials.password()));
        HttpRequest login = request(credentials, SessionEndpoints.LOG_IN.path())
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        int status = http.send(login, HttpResponse.BodyHandlers.discarding()).statusCode();
        if (status != 200) {
            LoginResult.Reason reason = switch (status) {
                case 401 -> LoginResult.Reason.PASSWORD;
                case 429 -> LoginResult.Reason.THROTTLED;
                default -> LoginResult.Reason.OTHER;
            };
            return new LoginResult.Failed(reason, "HTTP " + status);
        }
        try (HttpConsoleLink link = new HttpConsoleLink(credentials)) {
            return new LoginResult.Accepted(link.rights());
        } catch (LinkException failure) {
            return new LoginResult.Failed(
                    LoginResult.Reason.OTHER, failure.problem().message());
        }
    }

    private static HttpRequest.Builder request(Credentials credentials, String path) {
        return HttpRequest.newBuilder(credentials.api().resolve(path)).timeout(Patience.READ);
    }

    private static String version(String body) {
        try {
            return Json.mapper().readTree(body).path("build").asString("");
        } catch (JacksonException _) {
            return "";
        }
    }

    private static String majorMinor(String version) {
        Matcher matcher = MAJOR_MINOR.matcher(version);
        return matcher.find() ? matcher.group() : version;
    }

    private static LoginResult diagnose(URI api, IOException failure) {
        LoginResult.Reason reason;
        if (isCausedBy(failure, UnresolvedAddressException.class) || isCausedBy(failure, UnknownHostException.class)) {
            reason = LoginResult.Reason.UNKNOWN_HOST;
        } else if (failure instanceof HttpTimeoutException) {
            reason = LoginResult.Reason.TIMEOUT;
        } else if (failure instanceof ConnectException) {
            reason = LoginResult.Reason.REFUSED;
        } else {
            Optional<ServerCertificate> presented = ServerCertificate.fetch(api);
            if (presented.isPresent() && isCausedBy(failure, CertificateException.class)) {
                return new LoginResult.Untrusted(presented.get());
            }
            if ("https".equals(api.getScheme())) {
                reason = presented.isPresent() ? LoginResult.Reason.TLS_HANDSHAKE : LoginResult.Reason.NO_TLS;
            } else {
                reason = presented.isPresent() ? LoginResult.Reason.TLS_REQUIRED : LoginResult.Reason.NOT_A_GATEWAY;
            }
        }
        return new LoginResult.Failed(reason, Objects.requireNonNullElse(failure.getMessage(), ""));
    }

    private static boolean isCausedBy(Throwable failure, Class<?> type) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause).anyMatch(type::isInstance);
    }
}
