package dev.stationmaster.metadata.postgres;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.pool.HikariPool;
import dev.stationmaster.metadata.DatabaseFault;
import dev.stationmaster.metadata.MetadataConfig;
import dev.stationmaster.metadata.MetadataException;
import dev.stationmaster.metadata.MetadataException.Kind;
import dev.stationmaster.metadata.postgres.connection.DatabaseErrors;
import dev.stationmaster.metadata.postgres.connection.PostgresDataSource;
import dev.stationmaster.metadata.postgres.connection.ReadOnlyDefault;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jdbi.v3.core.ConnectionException;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.JdbiException;
import org.jdbi.v3.core.argument.Argument;
import org.jdbi.v3.core.statement.UnableToExecuteStatementException;
import org.jdbi.v3.postgres.PostgresPlugin;
import org.jspecify.annotations.Nullable;

/// The pool and the one place that turns database errors into ours. Each call is one transaction and leaves no session
/// state behind, because a pooler may run the next one on another server connection. Thread-safe.
final class Database implements AutoCloseable {
    /// How long a call waits for a connection while attempts to connect are failing.
    private static final Duration CONNECTION_WAIT = Duration.ofSeconds(2);

    /// How long it waits while none has failed: all connections are in use, or a login is slow.
    private static final Duration BUSY_WAIT = Duration.ofSeconds(8);

    /// The same at a start, when a slow or scanned machine loads everything for the first time.
    private static final Duration START_WAIT = Duration.ofSeconds(40);

    /// How long `close` waits for running calls.
    private static final Duration CLOSE_WAIT = Duration.ofMillis(250);

    private static final int STATEMENT_SECONDS_MAX = 40;

    /// A machine that loses power in the middle of a transaction ends no connection: its rows would stay locked for as
    /// long as the database's machine keeps silent connections, which is hours. Less than a statement may take, so
    /// that who waits for such a row gets it.
    private static final int SILENT_SECONDS_MAX = 30;
    /// SQLSTATE by which PostgreSQL ends such a connection.
    private static final String ENDED_AS_SILENT = "25P03";

    /// Longer than the pause between polls. Without further polls, calls try the database again after it.
    private static final Duration POLL_FAILURE_LIFETIME = Duration.ofSeconds(2);

    /// Each attempt ends one outdated session, and a pooler can hold many.
    private static final int OUTDATED_SESSIONS_MAX = 25;

    /// While the server is read-only, the pool connects again this often, in case its address now leads to a primary.
    private static final Duration RECONNECT_INTERVAL = Duration.ofSeconds(5);

    /// Work on a connection without Jdbi.
    interface Inspection<T> {
        T apply(Connection connection) throws SQLException;
    }

    /// The transaction's session was ended before any work was done.
    private static final class OutdatedSessionException extends RuntimeException {}

    private record PollFailure(MetadataException cause, long atNanos) {}

    private final HikariDataSource pool;
    private final String where;
    private final Runnable beforeCall;
    private final FaultTracker faults = new FaultTracker(this::readCatalog, System::nanoTime);
    private @Nullable Jdbi jdbi;
    private volatile long reconnectedNanos = System.nanoTime() - RECONNECT_INTERVAL.toNanos();
    private volatile @Nullable PollFailure pollFailure;
    private volatile boolean isPolling;

    Database(MetadataConfig config) {
        this(config, () -> {});
    }

    Database(MetadataConfig config, Runnable beforeCall) {
        this(poolConfig(config, Map.of()), config.redactedUrl(), beforeCall);
    }

    private Database(HikariConfig config, String jdbcUrl, Runnable beforeCall) {
        this.beforeCall = beforeCall;
        pool = new HikariDataSource(config);
        where = jdbcUrl;
    }

    /// With its first connection made: a server that is slow is waited for, one that refuses is not.
    static Database connected(MetadataConfig config) {
        HikariConfig pool = poolConfig(config, Map.of("sslResponseTimeout", String.valueOf(START_WAIT.toMillis())));
        pool.setMinimumIdle(1);
        pool.setInitializationFailTimeout(CONNECTION_WAIT.toMillis());
        pool.setConnectionTimeout(START_WAIT.toMillis());
        try {
            return new Database(pool, config.redactedUrl(), () -> {});
        } catch (HikariPool.PoolInitializationException cause) {
            throw unavailable(config.redactedUrl(), cause);
        }
    }

    /// Created at its first use, which keeps it out of a node's and the supervisor's start.
    private synchronized Jdbi jdbi() {
        if (jdbi == null) {
            jdbi = Jdbi.create(this::borrow).installPlugin(new PostgresPlugin());
        }
        return jdbi;
    }

    private Connection borrow() throws SQLException {
        long start = System.nanoTime();
        while (true) {
            try {
                return pool.getConnection();
            } catch (SQLTransientConnectionException timeout) {
                // The pool attaches the last failure to connect, unless an attempt has succeeded since.
                if (timeout.getCause() != null) {
                    throw timeout;
                }
                Duration waited = Duration.ofNanos(System.nanoTime() - start);
                if (waited.compareTo(BUSY_WAIT) >= 0) {
                    throw new SQLTransientConnectionException("no connection became available within "
                            + waited.toSeconds() + " s (pool size: " + pool.getMaximumPoolSize() + ")");
                }
            }
        }
    }

    <T> T call(Function<Handle, T> work) {
        return transact(work.getClass(), work);
    }

    /// @param operation identifies the caller's code for the [FaultTracker]
    private <T> T transact(Object operation, Function<Handle, T> work) {
        admit();
        for (int ended = 0; ; ended++) {
            boolean mayEndSession = ended < OUTDATED_SESSIONS_MAX;
            try {
                T result = jdbi().inTransaction(handle -> {
                    begin(handle.getConnection(), mayEndSession);
                    return work.apply(handle);
                });
                faults.onSuccess(operation);
                return result;
            } catch (OutdatedSessionException _) {
                pool.getHikariPoolMXBean().softEvictConnections();
            } catch (JdbiException cause) {
                throw translated(operation, cause);
            }
        }
    }

    /// Runs no query in the transaction that it leaves open, so that the caller can still set the isolation level.
    private static void begin(Connection connection, boolean mayEndSession) {
        String limit = "set local idle_in_transaction_session_timeout = '" + SILENT_SECONDS_MAX + "s'";
        try (Statement statement = connection.createStatement()) {
            boolean isReadOnly;
            statement.execute("show transaction_read_only; " + limit);
            try (ResultSet row = statement.getResultSet()) {
                isReadOnly = row.next() && row.getString(1).equals("on");
            }
            if (isReadOnly && mayEndSession) {
                if (ReadOnlyDefault.of(connection).isOutdated()) {
                    ReadOnlyDefault.endSession(connection);
                    throw new OutdatedSessionException();
                }
                connection.rollback();
                statement.execute(limit);
            }
        } catch (SQLException cause) {
            throw new UnableToExecuteStatementException(cause, null);
        }
    }

    /// Runs one query that locks no row, without an explicit transaction: one round trip instead of three.
    <T> T read(Function<Handle, T> query) {
        admit();
        try {
            T result = jdbi().withHandle(query::apply);
            faults.onSuccess(query.getClass());
            return result;
        } catch (JdbiException cause) {
            throw translated(query.getClass(), cause);
        }
    }

    /// The first value of a query without parameters. For polls and starts: a Jdbi handle costs more than such a query.
    Optional<String> scalar(String sql) {
        admit();
        return queryScalar(sql);
    }

    /// As [#scalar], for a query that is repeated every second. From its failure until its next success, other calls
    /// fail at once: each would wait for seconds, and a request makes several.
    Optional<String> poll(String sql) {
        beforeCall.run();
        isPolling = true;
        try {
            Optional<String> value = queryScalar(sql);
            pollFailure = null;
            return value;
        } catch (MetadataException e) {
            pollFailure = e.kind() == Kind.UNAVAILABLE ? new PollFailure(e, System.nanoTime()) : null;
            throw e;
        } finally {
            isPolling = false;
        }
    }

    private void admit() {
        beforeCall.run();
        PollFailure failure = pollFailure;
        if (failure != null && (isPolling || System.nanoTime() - failure.atNanos() < POLL_FAILURE_LIFETIME.toNanos())) {
            throw new MetadataException(
                    Kind.UNAVAILABLE, String.valueOf(failure.cause().getMessage()), failure.cause());
        }
    }

    private Optional<String> queryScalar(String sql) {
        try (Connection connection = connect();
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(sql)) {
            faults.onSuccess(sql);
            return rows.next() ? Optional.ofNullable(rows.getString(1)) : Optional.empty();
        } catch (SQLException cause) {
            throw translated(sql, cause);
        }
    }

    private Connection connect() {
        try {
            return borrow();
        } catch (SQLException cause) {
            throw unavailable(where, cause);
        }
    }

    void run(Consumer<Handle> work) {
        transact(work.getClass(), handle -> {
            work.accept(handle);
            return true;
        });
    }

    FaultTracker faults() {
        return faults;
    }

    /// Reads the server's catalog. Its failures are not tracked, because the tracker uses it.
    <T> T inspect(Inspection<T> inspection) {
        admit();
        try (Connection connection = connect()) {
            return inspection.apply(connection);
        } catch (SQLException cause) {
            throw isOutage(cause) ? unavailable(where, cause) : failed(cause);
        }
    }

    private Optional<DatabaseFault> readCatalog() {
        Optional<DatabaseFault> fault = inspect(Catalog::fault);
        boolean isReadOnly = fault.filter(found ->
                        found.cause() == DatabaseFault.Cause.READ_ONLY || found.cause() == DatabaseFault.Cause.STANDBY)
                .isPresent();
        long now = System.nanoTime();
        if (isReadOnly && now - reconnectedNanos >= RECONNECT_INTERVAL.toNanos()) {
            reconnectedNanos = now;
            pool.getHikariPoolMXBean().softEvictConnections();
        }
        return fault;
    }

    /// A Java array as one of PostgreSQL, for `unnest`.
    static Argument array(Object values) {
        return (position, statement, context) -> statement.setObject(position, values);
    }

    @Override
    public void close() {
        faults.close();
        // The pool aborts a running query, and both sides would log that as an error.
        long start = System.nanoTime();
        while (pool.getHikariPoolMXBean().getActiveConnections() > 0
                && System.nanoTime() - start < CLOSE_WAIT.toNanos()
                && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(CLOSE_WAIT.toNanos() / 50);
        }
        pool.close();
    }

    private static HikariConfig poolConfig(MetadataConfig config, Map<String, String> driverProperties) {
        Map<String, String> properties = new HashMap<>(driverProperties);
        properties.put("socketTimeout", String.valueOf(STATEMENT_SECONDS_MAX));
        HikariConfig pool = new HikariConfig();
        pool.setPoolName("metadata");
        pool.setDataSource(new PostgresDataSource(config, properties));
        pool.setMaximumPoolSize(config.poolSizeMax());
        // An idle process holds no connection: each one is a process of PostgreSQL.
        pool.setMinimumIdle(0);
        pool.setIdleTimeout(Duration.ofSeconds(30).toMillis());
        pool.setConnectionTimeout(CONNECTION_WAIT.toMillis());
        pool.setInitializationFailTimeout(-1);
        return pool;
    }

    private MetadataException translated(Object operation, Exception cause) {
        if (isOutage(cause)) {
            return unavailable(where, cause);
        }
        String state = sqlState(cause);
        if (state.isEmpty()) {
            return failed(cause);
        }
        MetadataException refused =
                new MetadataException(faults.onRefused(operation, state, DatabaseErrors.reason(cause)));
        refused.initCause(cause);
        return refused;
    }

    private static boolean isOutage(Exception cause) {
        String state = sqlState(cause);
        return cause instanceof ConnectionException
                || state.startsWith("08")
                || state.startsWith("57P")
                || state.equals(ENDED_AS_SILENT);
    }

    private static MetadataException failed(Exception cause) {
        return new MetadataException(Kind.FAILED, "Database query failed: " + DatabaseErrors.reason(cause), cause);
    }

    private static MetadataException unavailable(String jdbcUrl, Throwable cause) {
        return new MetadataException(
                Kind.UNAVAILABLE,
                "The database at " + jdbcUrl + " is unavailable: " + DatabaseErrors.reason(cause),
                cause);
    }

    private static String sqlState(Throwable cause) {
        for (Throwable current = cause; current != null; current = current.getCause()) {
            if (current instanceof SQLTransientConnectionException) {
                return "08000";
            }
            if (current instanceof SQLException sql && sql.getSQLState() != null) {
                return sql.getSQLState();
            }
        }
        return "";
    }
}
