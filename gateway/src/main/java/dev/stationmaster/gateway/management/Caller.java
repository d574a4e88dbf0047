package dev.stationmaster.gateway.management;

import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.auth.AdminTokens;
import dev.stationmaster.gateway.auth.UserLogin;
import dev.stationmaster.gateway.contract.Rights;
import dev.stationmaster.gateway.http.Request;

/// Who is calling the management API. Thread-safe.
public final class Caller {
    private final AdminTokens.Holder holder;
    private final UserLogin login;

    Caller(AdminTokens.Holder holder, UserLogin login) {
        this.holder = holder;
        this.login = login;
    }

    /// What the caller of a request may do now.
    ///
    /// @throws Refusal `UNAUTHORIZED` when his token counts no longer
    public static Rights rights(Request request) {
        Caller caller = request.caller(Caller.class);
        return caller.login.confirm(caller.holder);
    }

    public String username() {
        return holder.name();
    }
}
