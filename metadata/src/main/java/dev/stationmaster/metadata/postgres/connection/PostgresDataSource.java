package dev.stationmaster.metadata.postgres.connection;

import dev.stationmaster.metadata.MetadataConfig;
import java.io.PrintWriter;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.Properties;
import java.util.TimeZone;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Unpooled connections that work behind PgBouncer in transaction mode and in any time zone of the JVM. Parameters in
/// the JDBC URL override the properties set here. Thread-safe.
public final class PostgresDataSource implements DataSource {
    private static final Logger log = LoggerFactory.getLogger(PostgresDataSource.class);
    private static final Lock DEFAULT_ZONE_LOCK = new ReentrantLock();

    private final MetadataConfig config;
    private final Map<String, String> properties;

    // Written by whichever thread connects or configures the pool, read by the others.
    private volatile boolean zoneRejected;
    private volatile int loginTimeoutSeconds;

    /// @param properties additional driver properties
    public PostgresDataSource(MetadataConfig config, Map<String, String> properties) {
        this.config = config;
        this.properties = Map.copyOf(properties);
    }

    @Override
    public Connection getConnection() throws SQLException {
        return getConnection(config.user(), config.password());
    }

    @Override
    public Connection getConnection(String user, String password) throws SQLException {
        if (zoneRejected) {
            return connectWithFixedOffset(user, password);
        }
        try {
            return connect(user, password);
        } catch (SQLException e) {
            if (!mayBeRejectedZone(e)) {
                throw e;
            }
            Connection connection = connectWithFixedOffset(user, password);
            zoneRejected = true;
            log.info("PostgreSQL does not recognize the JVM's time zone; connecting with a UTC offset instead");
            return connection;
        }
    }

    /// PostgreSQL names the parameter in every language; PgBouncer does not name it.
    private static boolean mayBeRejectedZone(SQLException failure) {
        String message = String.valueOf(failure.getMessage());
        return message.contains("TimeZone") || message.contains("invalid server parameter");
    }

    private Connection connectWithFixedOffset(String user, String password) throws SQLException {
        // The driver always sends the JVM's default zone and has no property to override it, so the default is replaced
        // while connecting. The replacement has the same offset, so other threads still see the same local time.
        // No query depends on the session's zone.
        DEFAULT_ZONE_LOCK.lock();
        TimeZone original = TimeZone.getDefault();
        try {
            int offsetMillis = original.getOffset(Instant.now().toEpochMilli());
            TimeZone.setDefault(TimeZone.getTimeZone(ZoneOffset.ofTotalSeconds(offsetMillis / 1_000)));
            return connect(user, password);
        } finally {
            TimeZone.setDefault(original);
            DEFAULT_ZONE_LOCK.unlock();
        }
    }

    private Connection connect(String user, String password) throws SQLException {
        Properties all = new Properties();
        all.setProperty("user", user);
        all.setProperty("password", password);
        all.setProperty("ApplicationName", "stationmaster");
        all.setProperty("connectTimeout", "5");
        all.setProperty("tcpKeepAlive", "true");
        // A named prepared statement exists on one server connection, and a pooler switches between them.
        all.setProperty("prepareThreshold", "0");
        all.putAll(properties);
        return DriverManager.getConnection(config.jdbcUrl(), all);
    }

    /// Not passed to the driver. The pool sets this to its own short wait, which would abort every login on a busy
    /// machine; the driver's connect and socket timeouts bound a login instead.
    @Override
    public void setLoginTimeout(int seconds) {
        loginTimeoutSeconds = seconds;
    }

    @Override
    public int getLoginTimeout() {
        return loginTimeoutSeconds;
    }

    @Override
    public @Nullable PrintWriter getLogWriter() {
        return null;
    }

    @Override
    public void setLogWriter(PrintWriter writer) throws SQLException {
        throw new SQLFeatureNotSupportedException();
    }

    @Override
    public java.util.logging.Logger getParentLogger() throws SQLFeatureNotSupportedException {
        throw new SQLFeatureNotSupportedException();
    }

    @Override
    public <T> T unwrap(Class<T> type) {
        return type.cast(this);
    }

    @Override
    public boolean isWrapperFor(Class<?> type) {
        return type.isInstance(this);
    }
}
