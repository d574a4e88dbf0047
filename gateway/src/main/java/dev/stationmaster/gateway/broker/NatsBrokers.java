package dev.stationmaster.gateway.broker;

import dev.stationmaster.gateway.broker.BrokerException.Kind;
import io.nats.client.AuthenticationException;
import io.nats.client.Connection;
import io.nats.client.Options;
import io.nats.client.support.Encoding;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// [Brokers] on the NATS Java client. All connections share virtual threads and one timer thread.
public final class NatsBrokers implements Brokers {
    private static final Logger log = LoggerFactory.getLogger(NatsBrokers.class);
    private static final int MAX_PAYLOAD_ASSUMED = 8 * 1024 * 1024;
    private static final Duration PING_INTERVAL = Duration.ofSeconds(20);

    /// With another node to move to. The client leaves a frozen or unreachable node within three intervals.
    private static final Duration FAILOVER_PING_INTERVAL = Duration.ofSeconds(5);

    private static final ThreadFactory READERS =
            Thread.ofVirtual().name("broker-reader-", 0).factory();

    private final Supplier<List<String>> servers;
    private final Optional<SSLContext> tls;
    private final ExecutorService threads = Executors.newThreadPerTaskExecutor(
            Thread.ofVirtual().name("broker-link-", 0).factory());
    private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(
            1, Thread.ofPlatform().name("broker-timer").daemon().factory());
    private final NatsLink internal;
    private final Thread connector;
    private final Semaphore retries = new Semaphore(0);
    private volatile boolean closed;
    private volatile int maxPayload = MAX_PAYLOAD_ASSUMED;

    /// @param servers `nats://host:port` of every node
    public NatsBrokers(List<String> servers, String internalUser, String internalPassword) {
        this(servers, internalUser, internalPassword, Optional.empty());
    }

    /// The same to brokers that speak TLS, where it is given.
    public NatsBrokers(List<String> servers, String internalUser, String internalPassword, Optional<SSLContext> tls) {
        this(() -> servers, internalUser, internalPassword, tls);
    }

    /// The same with servers that change; they are read before each connection and reconnection.
    public NatsBrokers(
            Supplier<List<String>> servers, String internalUser, String internalPassword, Optional<SSLContext> tls) {
        this.tls = tls;
        this.servers = servers;
        timer.setRemoveOnCancelPolicy(true);
        this.internal = new NatsLink(internalUser, UUID.randomUUID().toString(), timer, _ -> {});
        this.connector = Thread.ofVirtual()
                .name("broker-connect")
                .unstarted(() -> connectInternal(internalUser, internalPassword));
    }

    /// Begins to connect the internal link, for as long as it takes.
    public NatsBrokers start() {
        connector.start();
        return this;
    }

    /// Ends the backoff before the internal link's first connection, and returns whether it is connected.
    public boolean connectNow() {
        retries.release();
        return internal.isConnected();
    }

    private void connectInternal(String user, String password) {
        String last = "";
        while (!closed) {
            try {
                internal.attach(NatsConnections.connect(
                        options(internal, "stationmaster-gateway")
                                .userInfo(user, password)
                                .maxReconnects(-1),
                        READERS));
                maxPayload = internal.maxPayload();
                log.info("Connected to the brokers as {}", user);
                return;
            } catch (IOException e) {
                String text = String.valueOf(e.getMessage());
                if (!text.equals(last)) {
                    log.info("Waiting for a broker at {}: {}", servers.get(), text);
                    last = text;
                }
            } catch (InterruptedException _) {
                return;
            }
            try {
                var _ = retries.tryAcquire(300, TimeUnit.MILLISECONDS);
                retries.drainPermits();
            } catch (InterruptedException _) {
                return;
            }
        }
    }

    @Override
    public BrokerLink internal() {
        return internal;
    }

    @Override
    public BrokerLink login(Credentials credentials) {
        if (credentials.accountId() != Credentials.ACCOUNT) {
            throw refused("account " + credentials.accountId() + " does not exist");
        }
        String connectionId = UUID.randomUUID().toString();
        CompletableFuture<Connection> opened = new CompletableFuture<>();
        NatsLink link = new NatsLink(credentials.username(), connectionId, timer, connecting -> {
            opened.completeExceptionally(refused("Authorization Violation"));
            threads.execute(() -> close(connecting));
        });
        // jnats escapes the user and the password in CONNECT, but not the name or the token.
        String name = connectionId + "::" + Encoding.jsonEncode(credentials.username());
        Options.Builder options = withCredentials(options(link, name), credentials);
        threads.execute(() -> open(options, opened));
        link.attach(join(opened));
        maxPayload = link.maxPayload();
        return link;
    }

    private static void open(Options.Builder options, CompletableFuture<Connection> opened) {
        try {
            Connection connection = NatsConnections.connect(options, READERS);
            if (!opened.complete(connection)) {
                close(connection);
            }
        } catch (AuthenticationException e) {
            opened.completeExceptionally(refused(String.valueOf(e.getMessage())));
        } catch (IOException | RuntimeException e) {
            opened.completeExceptionally(
                    new BrokerException(Kind.UNAVAILABLE, "no broker is reachable: " + e.getMessage(), e));
        } catch (InterruptedException e) {
            opened.completeExceptionally(
                    new BrokerException(Kind.UNAVAILABLE, "interrupted while connecting to a broker", e));
        }
    }

    private static void close(Connection connection) {
        try {
            connection.close();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private static Connection join(CompletableFuture<Connection> opened) {
        try {
            return opened.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof BrokerException cause ? cause : e;
        }
    }

    private static BrokerException refused(String reason) {
        return new BrokerException(Kind.LOGIN_REFUSED, reason);
    }

    private static Options.Builder withCredentials(Options.Builder options, Credentials credentials) {
        options.maxReconnects(60);
        return credentials.password().isEmpty()
                ? options.token(
                        Encoding.jsonEncode(credentials.connectionToken()).toCharArray())
                : options.userInfo(credentials.username(), credentials.password());
    }

    private Options.Builder options(NatsLink link, String name) {
        List<String> nodes = servers.get();
        return new Options.Builder()
                .servers(nodes.toArray(String[]::new))
                .serverPool(new CurrentServers(servers))
                .ignoreDiscoveredServers()
                .connectionName(name)
                .sslContext(tls.orElse(null))
                // A certificate is for the host name, which jnats would otherwise replace with its addresses.
                .hostnameResolveMode(
                        tls.isPresent()
                                ? Options.HostnameResolveMode.HappyEyeballs
                                : Options.HostnameResolveMode.ResolveToAll)
                .connectionTimeout(Duration.ofSeconds(tls.isPresent() ? 10 : 2))
                .reconnectWait(Duration.ofMillis(500))
                .reconnectJitter(Duration.ofMillis(200))
                .pingInterval(nodes.size() > 1 ? FAILOVER_PING_INTERVAL : PING_INTERVAL)
                .requestCleanupInterval(Duration.ofSeconds(5))
                .reconnectBufferSize(0)
                .reportNoResponders()
                // Else each request is a write of its own.
                .dontForceFlushOnRequest()
                .executor(threads)
                .callbackExecutor(threads)
                .connectExecutor(threads)
                .writerExecutor(threads)
                .scheduledExecutor(timer)
                .errorListener(link)
                .connectionListener(link);
    }

    @Override
    public int maxPayload() {
        return internal.isConnected() ? internal.maxPayload() : maxPayload;
    }

    @Override
    public void close() {
        closed = true;
        connector.interrupt();
        internal.close();
        threads.shutdownNow();
        timer.shutdownNow();
    }
}
