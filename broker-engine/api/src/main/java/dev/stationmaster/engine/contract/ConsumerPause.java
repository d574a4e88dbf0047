package dev.stationmaster.engine.contract;

/// Tells the leader of a stream to deliver nothing to a consumer until a time, or to go on. Sent on [#SUBJECTS]
/// with the stream's name behind; a [Reply] answers.
///
/// @param untilMillis since 1970; 0 to go on at once
public record ConsumerPause(String consumer, long untilMillis) {
    public static final String SUBJECTS = "$SM.API.CONSUMER.PAUSE.";

    public record Reply(ConsumerResult result) {}
}
