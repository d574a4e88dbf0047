package dev.stationmaster.engine.grpc;

import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.SimpleFormatter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Sends the log of grpc-java to ours at debug level. It would write a stack trace to standard error for each malformed
/// request, with which an unauthenticated client could fill the disk.
final class GrpcLibraryLog extends Handler {
    private static final Logger LOG = LoggerFactory.getLogger(GrpcLibraryLog.class);

    /// `java.util.logging` forgets the settings of a logger that nobody refers to.
    private static final java.util.logging.Logger LIBRARY = java.util.logging.Logger.getLogger("io.grpc");

    private final SimpleFormatter formatter = new SimpleFormatter();

    private GrpcLibraryLog() {}

    static synchronized void install() {
        if (LIBRARY.getUseParentHandlers()) {
            LIBRARY.setUseParentHandlers(false);
            LIBRARY.addHandler(new GrpcLibraryLog());
        }
    }

    @Override
    public void publish(LogRecord entry) {
        if (LOG.isDebugEnabled()) {
            LOG.debug("{}: {}", entry.getLoggerName(), formatter.formatMessage(entry), entry.getThrown());
        }
    }

    @Override
    public void flush() {}

    @Override
    public void close() {}
}
