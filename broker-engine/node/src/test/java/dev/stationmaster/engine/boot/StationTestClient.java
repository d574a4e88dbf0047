package dev.stationmaster.engine.boot;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/// A logged-in client of one protocol, reduced to what all protocols share. Its calls wait, and throw when the
/// connection is lost.
public interface StationTestClient extends AutoCloseable {
    enum Outcome {
        ACKNOWLEDGED,
        NOT_ALLOWED,
        /// For its schema or any other reason; it may have been stored.
        FAILED
    }

    interface Received {
        byte[] payload();

        void ack() throws Exception;

        /// Makes it a dead letter.
        void reject() throws Exception;
    }

    /// Publishes to an existing station and waits for the broker's response.
    default Outcome publish(String station, byte[] payload) throws Exception {
        return publish(station, payload, Map.of());
    }

    Outcome publish(String station, byte[] payload, Map<String, String> headers) throws Exception;

    /// Joins a group, which is created at the station's first message if it is missing.
    ///
    /// @return false if the user may not
    boolean join(String station, String group) throws Exception;

    Optional<Received> receive(Duration timeout) throws Exception;

    @Override
    void close();
}
