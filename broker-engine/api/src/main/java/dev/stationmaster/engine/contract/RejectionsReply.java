package dev.stationmaster.engine.contract;

import java.time.Duration;
import java.util.List;

/// The stations whose schemas rejected a message within the last [#WINDOW]. Any node responds on [#SUBJECT].
///
/// @param missing nodes that did not respond
public record RejectionsReply(List<Station> stations, List<Integer> missing) {
    public static final String SUBJECT = "$SM.API.REJECTIONS";
    public static final Duration WINDOW = Duration.ofMinutes(5);

    /// @param count rejections since the last pause of a whole [#WINDOW]
    /// @param lastMillis of the latest rejection, since 1970
    /// @param producer of the latest rejection; `""` if it has no name
    public record Station(String name, long count, long lastMillis, String producer) {
        /// The same station on two nodes.
        public Station merge(Station other) {
            Station latest = other.lastMillis > lastMillis ? other : this;
            return new Station(name, count + other.count, latest.lastMillis, latest.producer);
        }
    }

    public RejectionsReply {
        stations = List.copyOf(stations);
        missing = List.copyOf(missing);
    }
}
