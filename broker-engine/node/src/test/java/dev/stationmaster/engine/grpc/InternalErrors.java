package dev.stationmaster.engine.grpc;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.AppenderBase;
import com.google.protobuf.InvalidProtocolBufferException;
import io.netty.util.ResourceLeakDetector;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import org.slf4j.LoggerFactory;

/// Collects, until it is closed, logged errors, Netty's warnings and leaked buffers, and the exceptions that escape
/// from
/// a call's handler.
final class InternalErrors implements AutoCloseable {
    private final List<String> errors = new CopyOnWriteArrayList<>();
    private final Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
    private final java.util.logging.Logger library = java.util.logging.Logger.getLogger("io.grpc");
    private final ResourceLeakDetector.Level leakDetection = ResourceLeakDetector.getLevel();

    private final AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
            Level least = event.getLoggerName().startsWith("io.netty") ? Level.WARN : Level.ERROR;
            if (event.getLevel().isGreaterOrEqual(least)) {
                errors.add(event.getFormattedMessage() + "\n" + ThrowableProxyUtil.asString(event.getThrowableProxy()));
            }
        }
    };

    private final Handler handler = new Handler() {
        @Override
        public void publish(LogRecord entry) {
            // This is how the health and reflection services refuse a malformed request.
            boolean isRefusal =
                    entry.getThrown() != null && entry.getThrown().getCause() instanceof InvalidProtocolBufferException;
            if (entry.getLevel().equals(java.util.logging.Level.SEVERE) && !isRefusal) {
                errors.add(entry.getMessage() + ": " + entry.getThrown());
            }
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    };

    InternalErrors() {
        appender.start();
        root.addAppender(appender);
        library.addHandler(handler);
    }

    /// Tracks every buffer, which is slow.
    void detectLeaks() {
        ResourceLeakDetector.setLevel(ResourceLeakDetector.Level.PARANOID);
    }

    List<String> list() {
        return errors;
    }

    @Override
    public void close() {
        ResourceLeakDetector.setLevel(leakDetection);
        root.detachAppender(appender);
        library.removeHandler(handler);
    }
}
