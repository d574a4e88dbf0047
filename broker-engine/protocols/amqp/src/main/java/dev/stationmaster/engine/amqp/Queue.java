package dev.stationmaster.engine.amqp;

import dev.stationmaster.engine.stationclient.Station;

/// A queue: declared, or a station that is used as one.
///
/// @param stationId of the station if AMQP created it; [#NOT_OWNED] or [#BEING_CREATED] otherwise
/// @param revision of its record; 0 if it has none
record Queue(
        String name,
        QueueAddress address,
        QueueSettings settings,
        Declarer declarer,
        State state,
        long stationId,
        long revision) {
    static final long NOT_OWNED = 0;
    static final long BEING_CREATED = -1;

    /// A record is written before its station is created and removed after that is deleted. It thereby locks the
    /// name, and lets the sweep finish the work of a lost node.
    enum State {
        CREATING,
        READY,
        /// Ready, auto-delete, and has had a consumer.
        CONSUMED,
        DELETING
    }

    /// @param process as in [NodeLiveness]; while the queue is being deleted, the one that does it
    record Declarer(String user, String connection, String process) {}

    static Queue undeclared(String name, QueueAddress address) {
        return new Queue(name, address, QueueSettings.UNDECLARED, new Declarer("", "", ""), State.READY, NOT_OWNED, 0);
    }

    String station() {
        return address.station();
    }

    String group() {
        return address.group();
    }

    boolean isDeclared() {
        return revision != 0;
    }

    boolean isReady() {
        return state == State.READY || state == State.CONSUMED;
    }

    boolean hasDeadLetterExchange() {
        return settings.arguments().deadLetterExchange().isPresent();
    }

    boolean isExclusiveTo(String connection) {
        return settings.isExclusive() && declarer.connection().equals(connection);
    }

    /// Whether purging and deleting act on this station, not only on the group.
    boolean owns(Station station) {
        return stationId == BEING_CREATED
                ? station.isAckBased() && station.isInMemory() == settings.isTemporary()
                : stationId != NOT_OWNED && stationId == station.id();
    }

    Queue with(State changed, long changedStationId) {
        return new Queue(name, address, settings, declarer, changed, changedStationId, revision);
    }

    Queue deletingOn(String process) {
        Declarer deleter = new Declarer(declarer.user(), declarer.connection(), process);
        return new Queue(name, address, settings, deleter, State.DELETING, stationId, revision);
    }

    Queue withRevision(long changed) {
        return new Queue(name, address, settings, declarer, state, stationId, changed);
    }
}
