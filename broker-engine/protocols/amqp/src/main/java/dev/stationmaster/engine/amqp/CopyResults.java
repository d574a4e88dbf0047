package dev.stationmaster.engine.amqp;

import dev.stationmaster.engine.stationclient.PublishResult;
import java.util.function.Consumer;

/// Collects the results of one message's copies.
interface CopyResults {
    /// @return takes the result of one more copy
    Consumer<PublishResult> expect(Queue queue);

    /// No more copies follow.
    void seal();
}
