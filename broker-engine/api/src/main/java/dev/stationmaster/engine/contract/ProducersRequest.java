package dev.stationmaster.engine.contract;

/// Asks any node who publishes to a station, by a request on [#SUBJECT]; [ProducersReply] answers.
///
/// @param station as a [StationsReply.Station] is called
public record ProducersRequest(String station) {
    public static final String SUBJECT = "$SM.API.PRODUCERS";
}
