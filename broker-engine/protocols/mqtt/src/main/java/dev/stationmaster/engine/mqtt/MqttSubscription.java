package dev.stationmaster.engine.mqtt;

import dev.stationmaster.engine.stationclient.StationMessage;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/// A subscription of a session. Stored as JSON.
///
/// All subscriptions of a session share one group or listener on a station, which may be behind when one is added. So
/// each knows where it starts. For a station that it came to concern later, only the time tells.
///
/// @param identifier 0 for none
/// @param sinceMillis when it was made, since 1970
/// @param starts by station ID: the last sequence of each partition at that time
record MqttSubscription(
        TopicFilter filter,
        int qos,
        boolean noLocal,
        boolean retainAsPublished,
        int identifier,
        long sinceMillis,
        Map<Long, List<Long>> starts) {
    /// A message's time is from its leader's clock.
    private static final long CLOCK_SKEW_MILLIS = 5000;

    /// Whether the message was stored after it was made. A resent dead letter always was.
    boolean covers(long stationId, StationMessage message) {
        if (message.partition() == 0) {
            return true;
        }
        return starts.containsKey(stationId)
                ? !startsAfter(stationId, message.partition(), message.sequence())
                : TimeUnit.NANOSECONDS.toMillis(message.timeNanos()) >= sinceMillis - CLOCK_SKEW_MILLIS;
    }

    /// Whether a message that matches its filter is for the session of this name.
    boolean takes(long stationId, StationMessage message, String session) {
        return covers(stationId, message) && !(noLocal && message.producer().equals(session));
    }

    /// Whether it was made before the station existed.
    boolean isOlderThan(long stationId) {
        return !starts.containsKey(stationId);
    }

    boolean startsAfter(long stationId, int partition, long sequence) {
        List<Long> last = starts.get(stationId);
        return last != null && partition >= 1 && partition <= last.size() && sequence <= last.get(partition - 1);
    }

    /// @param isRetained the flag of the PUBLISH
    PacketWriter.Options optionsFor(ApplicationMessage message, boolean isRetained) {
        return new PacketWriter.Options(
                Math.min(qos, message.qos()), isRetained, identifier == 0 ? List.of() : List.of(identifier));
    }
}
