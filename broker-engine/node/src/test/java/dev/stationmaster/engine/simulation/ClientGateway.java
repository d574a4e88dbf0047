package dev.stationmaster.engine.simulation;

import dev.stationmaster.engine.message.ClientIdentity;
import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.router.Router;
import dev.stationmaster.engine.router.Subscriber;
import dev.stationmaster.engine.router.Subscription;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/// What a leader sends out: deliveries and replies go over the network to the clients. Advisories have no
/// subscriber.
record ClientGateway(Predicate<String> subscribed, BiConsumer<String, Message> clients) implements Router {
    @Override
    public boolean deliver(String route, Message message) {
        boolean heard = subscribed.test(route);
        if (heard) {
            clients.accept(route, message);
        }
        return heard;
    }

    @Override
    public void publish(Message message, ClientIdentity from) {}

    @Override
    public boolean hasInterest(String subject) {
        return subscribed.test(subject);
    }

    @Override
    public boolean hasInterest(String subject, String queue) {
        return hasInterest(subject);
    }

    @Override
    public boolean hasPatternUnder(String tokens) {
        return false;
    }

    @Override
    public Subscription subscribe(String pattern, String queue, Subscriber subscriber) {
        throw notSimulated();
    }

    @Override
    public void unsubscribe(Subscription subscription) {
        throw notSimulated();
    }

    @Override
    public void serve(String pattern, ApiHandler handler) {
        throw notSimulated();
    }

    static UnsupportedOperationException notSimulated() {
        return new UnsupportedOperationException("the simulated workload does not lead here");
    }
}
