package dev.stationmaster.engine.auth;

import dev.stationmaster.engine.contract.FeedSubscription;

/// What a connection that logged in with a feed ticket may do: register keys and receive their snapshots.
final class FeedPermissions implements Permissions {
    static final FeedPermissions INSTANCE = new FeedPermissions();

    private FeedPermissions() {}

    @Override
    public boolean mayPublish(String subject) {
        return subject.startsWith(FeedSubscription.REGISTER_PREFIX);
    }

    @Override
    public boolean maySubscribe(String pattern, String queue) {
        return pattern.startsWith(Inboxes.PREFIX) || pattern.startsWith(FeedSubscription.SNAPSHOT_PREFIX);
    }

    @Override
    public boolean mayReceive(String subject) {
        return true;
    }

    @Override
    public boolean filters(String pattern) {
        return false;
    }
}
