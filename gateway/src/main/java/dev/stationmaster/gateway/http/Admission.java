package dev.stationmaster.gateway.http;

import dev.stationmaster.gateway.TrustedProxies;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/// Counts what one listener holds against its [Limits]. Connections are confined to the event loop, the rest is
/// thread-safe.
///
/// A connection is a stranger's until one of its heads has a good token. Strangers push out each other, never
/// those who are known; the oldest goes first, but for those whose request is at work.
final class Admission {
    private final Limits limits;
    private final TrustedProxies proxies;
    private final RequestMemory memory;
    private final Set<Connection> strangers = new LinkedHashSet<>();
    private final Set<Connection> known = new LinkedHashSet<>();
    private final AtomicLong heldBodyBytes = new AtomicLong();
    private final Semaphore requests;
    private final Semaphore logins;
    private final Map<InetAddress, Integer> loginsByAddress = new ConcurrentHashMap<>();

    Admission(Limits limits, TrustedProxies proxies, RequestMemory memory) {
        this.memory = memory;
        this.proxies = proxies;
        this.limits = limits;
        this.requests = new Semaphore(limits.requestsMax());
        this.logins = new Semaphore(limits.connectionsMax());
    }

    Limits limits() {
        return limits;
    }

    RequestMemory memory() {
        return memory;
    }

    TrustedProxies proxies() {
        return proxies;
    }

    /// Counts a new connection, and closes the one that is too many. A trusted proxy connects for many clients, so the
    /// limit per address does not apply to it.
    void enter(Connection connection) {
        strangers.add(connection);
        List<Connection> neighbours = from(connection.address());
        if (neighbours.size() > limits.strangersPerAddressMax() && !proxies.contains(connection.address())) {
            closeOldest(neighbours);
        } else if (strangers.size() > limits.strangersMax()
                || strangers.size() + known.size() > limits.connectionsMax()) {
            closeOldest(strangers);
        }
    }

    private List<Connection> from(InetAddress address) {
        List<Connection> neighbours = new ArrayList<>();
        for (Connection stranger : strangers) {
            if (stranger.address().equals(address)) {
                neighbours.add(stranger);
            }
        }
        return neighbours;
    }

    private void closeOldest(Collection<Connection> connections) {
        Connection oldest = connections.stream()
                .filter(connection -> !connection.isAtWork())
                .findFirst()
                .orElseGet(() -> connections.iterator().next());
        strangers.remove(oldest);
        oldest.close();
    }

    /// Its caller has proved who he is.
    void trust(Connection connection) {
        if (strangers.remove(connection)) {
            known.add(connection);
        }
    }

    void leave(Connection connection) {
        strangers.remove(connection);
        known.remove(connection);
    }

    /// Ends the answers that go on for ever.
    void stop() {
        Stream.concat(strangers.stream(), known.stream()).toList().forEach(Connection::stop);
    }

    /// Small bodies may exceed the limit by an eighth, so that large ones cannot keep them out.
    boolean tryHold(long bytes, boolean isLarge) {
        long bytesMax = limits.heldBodyBytesMax() + (isLarge ? 0 : limits.heldBodyBytesMax() / 8);
        if (heldBodyBytes.addAndGet(bytes) > bytesMax || (isLarge && !memory.tryHoldLarge(bytes))) {
            heldBodyBytes.addAndGet(-bytes);
            return false;
        }
        return true;
    }

    /// @param largeBytes those of `bytes` that were held as large
    void release(long bytes, long largeBytes) {
        memory.releaseLarge(largeBytes);
        heldBodyBytes.addAndGet(-bytes);
    }

    /// Takes a place among the requests at work. Whose login comes first is for the password check to say,
    /// which has a turn for everybody: here they are only kept from becoming too many.
    boolean tryStart(Head head, Route.Access access) {
        if (access != Route.Access.LOGIN) {
            return requests.tryAcquire();
        }
        if (!logins.tryAcquire()) {
            return false;
        }
        if (loginsByAddress.merge(head.address(), 1, Integer::sum) > limits.strangersMax()) {
            finish(head, access);
            return false;
        }
        return true;
    }

    void finish(Head head, Route.Access access) {
        if (access == Route.Access.LOGIN) {
            loginsByAddress.computeIfPresent(head.address(), (_, count) -> count == 1 ? null : count - 1);
            logins.release();
        } else {
            requests.release();
        }
    }
}
