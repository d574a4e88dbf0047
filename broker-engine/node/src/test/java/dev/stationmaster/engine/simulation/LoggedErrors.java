package dev.stationmaster.engine.simulation;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import java.util.function.BiConsumer;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;
import org.slf4j.helpers.FormattingTuple;
import org.slf4j.helpers.MessageFormatter;

/// Takes the log of the current thread away from the console and reports its warnings and errors. The product logs
/// what a task throws and continues, so this is where the simulation learns of it.
final class LoggedErrors extends TurboFilter implements AutoCloseable {
    private final LoggerContext logback = (LoggerContext) LoggerFactory.getILoggerFactory();
    private final Thread thread = Thread.currentThread();
    private final BiConsumer<String, Throwable> listener;

    /// @param listener gets the message and the exception, which may be null
    LoggedErrors(BiConsumer<String, Throwable> listener) {
        this.listener = listener;
        logback.addTurboFilter(this);
    }

    @Override
    public FilterReply decide(
            Marker marker, Logger logger, Level level, String format, Object[] values, Throwable thrown) {
        if (!Thread.currentThread().equals(thread)) {
            return FilterReply.NEUTRAL;
        }
        if (format != null && level.isGreaterOrEqual(Level.WARN)) {
            FormattingTuple line = MessageFormatter.arrayFormat(format, values);
            listener.accept(line.getMessage(), thrown != null ? thrown : line.getThrowable());
        }
        return FilterReply.DENY;
    }

    @Override
    public void close() {
        logback.getTurboFilterList().remove(this);
    }
}
