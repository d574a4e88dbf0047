package dev.stationmaster.gateway.management;

import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.api.UserEndpoints;
import dev.stationmaster.gateway.contract.DoneView;
import dev.stationmaster.gateway.contract.Role;
import dev.stationmaster.gateway.contract.UserRequest;
import dev.stationmaster.gateway.contract.UsersView;
import dev.stationmaster.gateway.user.UserAdmin;
import dev.stationmaster.gateway.user.UserImpactQuery;
import dev.stationmaster.gateway.user.UsersQuery;
import dev.stationmaster.metadata.User;
import java.util.Objects;
import java.util.Optional;

/// `/api/console/users`, and who the caller is.
public final class UserRoutes {
    private final UsersQuery users;
    private final UserAdmin admin;
    private final UserImpactQuery impact;

    public UserRoutes(UsersQuery users, UserAdmin admin, UserImpactQuery impact) {
        this.impact = impact;
        this.users = users;
        this.admin = admin;
    }

    public void addTo(ApiRouter router) {
        router.add(UserEndpoints.GET_CURRENT, request -> request.rights());
        router.add(UserEndpoints.LIST, _ -> users.all());
        router.add(UserEndpoints.CREATE, this::add);
        router.add(UserEndpoints.GET, request -> users.one(request.pathValue("name")));
        router.add(UserEndpoints.DELETE, this::remove);
        router.add(UserEndpoints.PREVIEW_DELETE, request -> impact.ofDeletion(request.pathValue("name")));
        router.add(UserEndpoints.PREVIEW_ROLE, request -> impact.ofRole(request.pathValue("name"), request.body()));
        router.add(UserEndpoints.SET_ROLE, this::giveRole);
        router.add(UserEndpoints.DELETE_ROLE, this::liftRole);
        router.add(UserEndpoints.SET_PASSWORD, this::setPassword);
    }

    private UserRequest.Done add(ApiRequest<UserRequest> request) throws InterruptedException {
        UserRequest wish = request.body();
        String by = request.user();
        String description = Objects.requireNonNullElse(wish.description(), "");
        return admin.add(wish, new User.Profile("", "", "", by, description));
    }

    private UsersView.Row remove(ApiRequest<Void> request) throws InterruptedException {
        UsersView.Row before = users.one(request.pathValue("name"));
        admin.remove(before.name(), request.user());
        return before;
    }

    private DoneView giveRole(ApiRequest<Role> request) throws InterruptedException {
        admin.setRole(request.pathValue("name"), Optional.of(request.body()));
        return DoneView.OK;
    }

    private DoneView liftRole(ApiRequest<Void> request) throws InterruptedException {
        admin.setRole(request.pathValue("name"), Optional.empty());
        return DoneView.OK;
    }

    private UserRequest.Done setPassword(ApiRequest<UserRequest.Password> request) throws InterruptedException {
        UserRequest.Password change = request.body();
        if (Boolean.TRUE.equals(change.allowShortPassword())
                && !request.rights().manages()) {
            throw Refusal.forbidden(
                    "User " + request.user() + " may not allow a short password; only a user without a role can");
        }
        return admin.setPassword(request.pathValue("name"), change);
    }
}
