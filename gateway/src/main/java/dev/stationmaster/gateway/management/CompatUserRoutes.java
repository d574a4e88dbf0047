package dev.stationmaster.gateway.management;

import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.api.CompatUserEndpoints;
import dev.stationmaster.gateway.compat.AnswerForms;
import dev.stationmaster.gateway.compat.RequestForms;
import dev.stationmaster.gateway.compat.UserForm;
import dev.stationmaster.gateway.contract.Role;
import dev.stationmaster.gateway.contract.UserKind;
import dev.stationmaster.gateway.contract.UserRequest;
import dev.stationmaster.gateway.user.UserAdmin;
import dev.stationmaster.metadata.User;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/// `/api/usermgmt/*`: users as older clients manage them.
public final class CompatUserRoutes {
    private final UserAdmin admin;
    private final String token;

    /// @param token the cluster's connection token, `""` for none
    public CompatUserRoutes(UserAdmin admin, String token) {
        this.admin = admin;
        this.token = token;
    }

    public void addTo(ApiRouter router) {
        router.add(CompatUserEndpoints.CREATE, this::add);
        router.add(CompatUserEndpoints.LIST, _ -> all());
        router.add(
                CompatUserEndpoints.LIST_APPLICATIONS,
                _ -> all().applicationUsers().toArray(UserForm[]::new));
        router.add(CompatUserEndpoints.DELETE, this::remove);
        router.add(CompatUserEndpoints.SET_PASSWORD, this::setPassword);
        router.add(CompatUserEndpoints.SET_ROLE, this::setRole);
        router.add(CompatUserEndpoints.SET_AVATAR, this::setAvatar);
        router.add(CompatUserEndpoints.SKIP_GET_STARTED, this::skipGetStarted);
        router.add(CompatUserEndpoints.FINISH_NEXT_STEPS, _ -> new AnswerForms.Done());
    }

    private UserForm setAvatar(ApiRequest<RequestForms.Avatar> request) {
        return UserForm.of(
                admin.setAvatar(request.user(), request.compatBody("avatar_id").avatarId()), "");
    }

    private AnswerForms.Done skipGetStarted(ApiRequest<Void> request) {
        admin.skipGetStarted(request.user());
        return new AnswerForms.Done();
    }

    private UserForm.All all() {
        return UserForm.All.of(admin.all());
    }

    private UserForm add(ApiRequest<UserForm.Add> request) throws InterruptedException {
        request.json("username", "user_type");
        String password = text(request, "password");
        UserRequest.Done done = admin.add(
                new UserRequest(
                        text(request, "username"),
                        kind(lower(request, "user_type")),
                        password.isEmpty() ? null : password,
                        role(request).orElse(null),
                        null),
                new User.Profile(
                        lower(request, "full_name"),
                        lower(request, "team"),
                        lower(request, "position"),
                        request.user(),
                        lower(request, "description")));
        User user = admin.get(done.name());
        boolean byToken = !token.isEmpty() && user.type() == User.UserType.APPLICATION;
        return UserForm.of(user, byToken ? token : Objects.requireNonNullElse(done.password(), ""));
    }

    private static UserKind kind(String word) {
        return switch (word) {
            case "application" -> UserKind.APPLICATION;
            case "management" -> UserKind.MANAGEMENT;
            default ->
                throw new Refusal(
                        Refusal.Kind.REFUSED,
                        "SM-USER-REFUSED",
                        "user_type is \"" + word + "\" (expected: application or management)");
        };
    }

    private AnswerForms.Done remove(ApiRequest<UserForm.Remove> request) throws InterruptedException {
        admin.remove(Bodies.text(request.json("username"), "username"), request.user());
        return new AnswerForms.Done();
    }

    private AnswerForms.Done setPassword(ApiRequest<RequestForms.Login> request) throws InterruptedException {
        ObjectNode body = request.json("username", "password");
        admin.setPassword(Bodies.text(body, "username"), new UserRequest.Password(Bodies.text(body, "password")));
        return new AnswerForms.Done();
    }

    private AnswerForms.Done setRole(ApiRequest<UserForm.Update> request) throws InterruptedException {
        admin.setRole(Bodies.text(request.json("username"), "username"), role(request));
        return new AnswerForms.Done();
    }

    private static Optional<Role> role(ApiRequest<?> request) {
        return Bodies.read(request.http(), UserForm.Patterns.class).role();
    }

    private static String lower(ApiRequest<?> request, String field) {
        return text(request, field).toLowerCase(Locale.ROOT);
    }

    private static String text(ApiRequest<?> request, String field) {
        return Bodies.text(request.json(), field);
    }
}
