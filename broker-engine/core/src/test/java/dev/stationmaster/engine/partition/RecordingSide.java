package dev.stationmaster.engine.partition;

import dev.stationmaster.engine.group.GroupRequest;
import dev.stationmaster.engine.group.GroupScope;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/// A leader's side that writes down what it hears.
final class RecordingSide implements LeaderSide {
    final GroupScope context;
    final Partitions streams;
    final List<String> heard = new CopyOnWriteArrayList<>();

    RecordingSide(GroupScope context, Partitions streams) {
        this.context = context;
        this.streams = streams;
    }

    /// Asks on the loop.
    <T> T ask(Supplier<T> question) throws Exception {
        CompletableFuture<T> answer = new CompletableFuture<>();
        context.execute(() -> answer.complete(question.get()));
        return answer.get(60, TimeUnit.SECONDS);
    }

    @Override
    public void onLeaderReady() {
        heard.add("ready");
    }

    @Override
    public void onLeaderLost() {
        heard.add("lost");
    }

    @Override
    public void carryOut(Effect effect) {
        heard.add(
                effect instanceof Effect.MessagesStored(var _, long first, long last)
                        ? "stored " + first + ".." + last
                        : effect.getClass().getSimpleName());
    }

    @Override
    public void onRequest(GroupRequest request) {
        heard.add("request " + request.message().subject());
    }

    /// Hears nothing.
    static final class Deaf implements LeaderSide {
        Deaf(GroupScope context, Partitions streams) {}

        @Override
        public void onLeaderReady() {}

        @Override
        public void onLeaderLost() {}

        @Override
        public void carryOut(Effect effect) {}

        @Override
        public void onRequest(GroupRequest request) {}
    }
}
