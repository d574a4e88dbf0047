package dev.stationmaster.engine.mqtt;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.stationmaster.engine.stationclient.StationMessage;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// A subscription of a session. Stored as JSON.
///
/// All subscriptions of a session share one group or listener on a station, which may be behind when one is added. So
/// each knows where it starts. For a station that it came to concern later, only the time tells.
///
/// @param identifier 0 for none
/// @param sinceMillis when it was made, since 1970
/// @param starts by station ID: the last sequence of each partition at that time
/// @param earlier null unless its QoS was changed
@JsonInclude(JsonInclude.Include.NON_NULL)
record MqttSubscription(
        TopicFilter filter,
        int qos,
        boolean noLocal,
        boolean retainAsPublished,
        int identifier,
        long sinceMillis,
        Map<Long, List<Long>> starts,
        @Nullable EarlierQos earlier) {
    /// A message's time is from its leader's clock.
    private static final long CLOCK_SKEW_MILLIS = 5000;

    /// The QoS before the last change.
    ///
    /// @param ends by station ID: the last sequence of each partition at the change
    record EarlierQos(int qos, Map<Long, List<Long>> ends) {}

    MqttSubscription(
            TopicFilter filter,
            int qos,
            boolean noLocal,
            boolean retainAsPublished,
            int identifier,
            long sinceMillis,
            Map<Long, List<Long>> starts) {
        this(filter, qos, noLocal, retainAsPublished, identifier, sinceMillis, starts, null);
    }

    /// The QoS when the message was stored. A delivery that is repeated must not promise more than the first one did.
    int qosFor(long stationId, StationMessage message) {
        return earlier != null && isAtOrBefore(earlier.ends(), stationId, message.partition(), message.sequence())
                ? earlier.qos()
                : qos;
    }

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
        return isAtOrBefore(starts, stationId, partition, sequence);
    }

    private static boolean isAtOrBefore(Map<Long, List<Long>> marks, long stationId, int partition, long sequence) {
        List<Long> last = marks.get(stationId);
        return last != null && partition >= 1 && partition <= last.size() && sequence <= last.get(partition - 1);
    }

    /// @param isRetained the flag of the PUBLISH
    PacketWriter.Options optionsFor(ApplicationMessage message, boolean isRetained) {
        return new PacketWriter.Options(
                Math.min(qos, message.qos()), isRetained, identifier == 0 ? List.of() : List.of(identifier));
    }
}
