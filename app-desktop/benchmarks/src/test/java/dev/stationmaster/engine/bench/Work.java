package dev.stationmaster.engine.bench;

import java.util.List;
import java.util.Map;

/// What is done to both servers in turn, and what must come out.
interface Work {
    /// About as long as a JVM compiles under a new load.
    int WARM_UP_SECONDS = 15;

    /// As chosen by `--work`.
    String name();

    /// What a round does, in a sentence.
    String what();

    /// What the table asks for.
    List<Bar> bars();

    /// The figures for the summary.
    default List<Headline> headlines() {
        return List.of();
    }

    /// The clients that it can use; the first is the fallback. Empty if it does not measure through a NATS client.
    default List<Client> clients() {
        return List.of();
    }

    /// How long unmeasured rounds follow the cold one by default. With 0, `--warm-up` does not apply.
    default int warmUpSeconds() {
        return 0;
    }

    /// Called once, before the first round.
    default void prepare(Lab lab, List<ServerKind> kinds) throws Exception {}

    /// One round with one server: figures by name, in the order of the report.
    Map<String, Double> round(Lab lab, ServerKind kind) throws Exception;

    /// Whether nats-server is also measured with `sync_interval: always`.
    default boolean comparesFsync() {
        return false;
    }

    /// Whether a cold round comes first, which is reported separately: it loads classes, compiles code, creates files.
    default boolean warmsUp() {
        return true;
    }
}
