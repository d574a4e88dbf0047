package dev.stationmaster.engine.delivery;

import dev.stationmaster.engine.group.GroupScope;
import dev.stationmaster.engine.partition.MessageReader;
import dev.stationmaster.engine.router.Router;
import java.util.List;
import java.util.function.Supplier;

/// What a stream's deliveries ask of whoever leads their group here. Confined to the group loop.
public interface DeliveryHost {
    GroupScope context();

    Router router();

    /// A reader of the stream. `resume` is guarded, and does not run once the deliveries are closed.
    MessageReader newReader(Supplier<List<String>> filters, Runnable resume);

    /// Number of this node.
    int node();

    Advisories advisories();

    DeadLetterSink deadLetters();

    RecordingBudget recordingBudget();

    /// Whether deliveries may be made now; if not, the consumer's `deliver` runs again when they may.
    boolean mayServe(ConsumerDelivery consumer);

    /// Runs something of these deliveries that was called from elsewhere. When it fails they are closed and opened
    /// anew; the caller goes on.
    void guard(Runnable work);
}
