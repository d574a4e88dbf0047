package dev.stationmaster.gateway.contract;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// `GET /api/console/notifications`: who is told of what needs somebody, by name.
///
/// @param targetsMax how many there can be
public record NotificationsView(List<Target> targets, int targetsMax) {
    public NotificationsView {
        targets = List.copyOf(targets);
    }

    /// @param address without its path, which is a password with many services
    /// @param form `json` or `slack`
    /// @param workedMillis when it took a notice last; null for never
    /// @param failure why the last try did not reach it, `""` when it did
    /// @param failedMillis when that was
    /// @param waiting notices that are held for it, because it does not work or had one of the same cause lately
    /// @param headerNames of the headers sent with each notification; their values are never returned
    public record Target(
            String name,
            String address,
            String form,
            List<NoticeKind> kinds,
            long lagMessages,
            long lagSeconds,
            String dashboard,
            @Nullable Long workedMillis,
            String failure,
            @Nullable Long failedMillis,
            int waiting,
            List<String> headerNames) {
        @SuppressWarnings("NullAway") // Earlier releases send no header names.
        public Target {
            kinds = List.copyOf(kinds);
            headerNames = headerNames == null ? List.of() : List.copyOf(headerNames);
        }

        public Target(
                String name,
                String address,
                String form,
                List<NoticeKind> kinds,
                long lagMessages,
                long lagSeconds,
                String dashboard,
                @Nullable Long workedMillis,
                String failure,
                @Nullable Long failedMillis,
                int waiting) {
            this(
                    name,
                    address,
                    form,
                    kinds,
                    lagMessages,
                    lagSeconds,
                    dashboard,
                    workedMillis,
                    failure,
                    failedMillis,
                    waiting,
                    List.of());
        }
    }

    /// Answer of `POST /api/console/notifications/{name}/test`.
    ///
    /// @param taken whether the address took the notice
    /// @param status of its HTTP answer; null where there was none
    /// @param answer the beginning of what it answered, or why it did not
    /// @param sent the notice, as a target of the form `json` gets it
    public record Tried(boolean taken, @Nullable Integer status, String answer, long tookMillis, Notice sent) {}
}
