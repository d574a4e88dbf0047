package dev.stationmaster.gateway.contract;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// `POST /api/console/notifications`: adds a target, or changes the one of this name. What is null stays as it was,
/// and has its usual value in a new one.
///
/// @param address `http://…` or `https://…`; a new target needs one. `user:password@` in it is sent as
///     Basic authentication
/// @param form `slack` (`{"text": …}`, which Mattermost and Rocket.Chat take too), usual for Slack's own
///     addresses, or `json` (a [Notice]), usual for all others
/// @param kinds words of [NoticeKind]; all is usual
/// @param lagMessages a group that is more than so many messages behind lags, 10,000 usually
/// @param lagSeconds once it has been so for this long, 60 usually
/// @param dashboard where readers reach the dashboard, for links to it; `""`, which is usual, for no links
/// @param headers sent with each notification, such as `Authorization`, in place of the stored ones. Values are never
///     returned. When null, the stored ones are kept unless `address` names another server
public record NotificationRequest(
        @Nullable String name,
        @Nullable String address,
        @Nullable String form,
        @Nullable List<String> kinds,
        @Nullable Long lagMessages,
        @Nullable Long lagSeconds,
        @Nullable String dashboard,
        @Nullable Map<String, String> headers) {
    public NotificationRequest(
            @Nullable String name,
            @Nullable String address,
            @Nullable String form,
            @Nullable List<String> kinds,
            @Nullable Long lagMessages,
            @Nullable Long lagSeconds,
            @Nullable String dashboard) {
        this(name, address, form, kinds, lagMessages, lagSeconds, dashboard, null);
    }

    /// Parses lines of the form `Name: value`.
    ///
    /// @throws IllegalArgumentException without repeating the line, which may hold a credential
    public static Map<String, String> parseHeaders(List<String> lines) {
        Map<String, String> headers = new LinkedHashMap<>();
        for (String line : lines) {
            String[] parts = line.split(":", 2);
            if (parts.length < 2 || parts[0].isBlank() || parts[1].isBlank()) {
                throw new IllegalArgumentException("A header must have the form 'Name: value'");
            }
            if (headers.put(parts[0].strip(), parts[1].strip()) != null) {
                throw new IllegalArgumentException("Header " + parts[0].strip() + " is given twice");
            }
        }
        return headers;
    }

    /// Omits the address and the headers, which may hold credentials.
    @Override
    public String toString() {
        return "NotificationRequest[name=" + name + ", form=" + form + ", kinds=" + kinds + ", lagMessages="
                + lagMessages + ", lagSeconds=" + lagSeconds + ", dashboard=" + dashboard + "]";
    }
}
