package dev.stationmaster.engine.simulation;

import dev.stationmaster.engine.delivery.DeadLetterSink;
import dev.stationmaster.engine.group.GroupMachine;
import dev.stationmaster.engine.group.GroupRequest;
import dev.stationmaster.engine.group.GroupScope;
import dev.stationmaster.engine.origin.Batch;
import dev.stationmaster.engine.partition.Partitions;
import dev.stationmaster.engine.replication.OutcomeHandler;
import dev.stationmaster.engine.replication.PartitionCommand;
import dev.stationmaster.engine.router.Router;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/// The places where a [PlantedDefect] can wrap a part of the product.
interface Seams {
    Seams UNCHANGED = new Seams() {};

    default GroupMachine machine(GroupMachine machine, GroupScope scope) {
        return machine;
    }

    /// The group as the leader's services see it.
    default GroupScope leaderScope(GroupScope scope) {
        return scope;
    }

    /// The streams as the leader's services see them.
    default Partitions leaderPartitions(Partitions partitions) {
        return partitions;
    }

    default DeadLetterSink deadLetters(DeadLetterSink sink) {
        return sink;
    }

    /// @param broker takes a request as if a client had sent it
    default Router router(Router router, Consumer<GroupRequest> broker) {
        return router;
    }

    /// The way from publishers into a broker's origin.
    default BiConsumer<PartitionCommand, OutcomeHandler> ingest(BiConsumer<PartitionCommand, OutcomeHandler> origin) {
        return origin;
    }

    /// A batch on its way from an origin to the leader.
    default Batch batch(Batch batch) {
        return batch;
    }

    /// How many replicas must have an entry before it is committed.
    default int commitQuorum(int majority) {
        return majority;
    }
}
