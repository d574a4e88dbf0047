package dev.stationmaster.metadata;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.encoder.LayoutWrappingEncoder;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.ContextAwareBase;
import ch.qos.logback.core.spi.FilterReply;
import java.nio.file.Path;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;
import org.slf4j.helpers.BasicMarkerFactory;

/// The log of each of our processes: to stderr, since stdout is for the ready line. Logback finds it as a service.
///
/// It is no XML file, because reading one loads some 500 classes at each start. Who wants another log names such a
/// file in the property `logback.configurationFile`.
public final class ProcessLog extends ContextAwareBase implements Configurator {
    /// Keeps an event out of stderr, where the caller prints a shorter text.
    public static final Marker FILE_ONLY = new BasicMarkerFactory().getDetachedMarker("FILE_ONLY");

    private static final String LEVEL = "stationmaster.log";
    private static final String STDERR = "stderr";

    /// For what runs long: it tells more than warnings, unless the property `stationmaster.log` names a level. To be
    /// called before the first logger is made.
    public static void tellMore() {
        System.setProperty(LEVEL, System.getProperty(LEVEL, "info"));
        // Through the log, which escapes the text of exceptions.
        Thread.setDefaultUncaughtExceptionHandler((thread, exception) -> LoggerFactory.getLogger(ProcessLog.class)
                .error("Uncaught exception in thread {}", thread.getName(), exception));
    }

    /// Also logs to a file, from level INFO on. At 1 MiB the file replaces its predecessor, whose name ends in `.1`.
    ///
    /// @return false if the file cannot be written, or the user has configured another log
    public static boolean tryAddFile(Path file) {
        return LoggerFactory.getILoggerFactory() instanceof LoggerContext context && tryAddFile(context, file);
    }

    static boolean tryAddFile(LoggerContext context, Path file) {
        Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
        Appender<ILoggingEvent> stderr = root.getAppender(STDERR);
        if (stderr == null) {
            return false;
        }
        Level stderrLevel = Level.toLevel(System.getProperty(LEVEL), Level.WARN);
        stderr.addFilter(new Filter<>() {
            @Override
            public FilterReply decide(ILoggingEvent event) {
                boolean isFileOnly =
                        event.getMarkerList() != null && event.getMarkerList().contains(FILE_ONLY);
                return isFileOnly || !event.getLevel().isGreaterOrEqual(stderrLevel)
                        ? FilterReply.DENY
                        : FilterReply.NEUTRAL;
            }
        });
        Appender<ILoggingEvent> appender = LogFileAppender.start(context, encoder(context), file);
        if (appender.isStarted()) {
            root.addAppender(appender);
            context.getLogger("dev.stationmaster").setLevel(Level.toLevel(System.getProperty(LEVEL), Level.INFO));
        }
        return appender.isStarted();
    }

    private static LayoutWrappingEncoder<ILoggingEvent> encoder(LoggerContext context) {
        LogLayout layout = new LogLayout();
        layout.setContext(context);
        layout.start();
        LayoutWrappingEncoder<ILoggingEvent> encoder = new LayoutWrappingEncoder<>();
        encoder.setContext(context);
        encoder.setLayout(layout);
        encoder.start();
        return encoder;
    }

    @Override
    public ExecutionStatus configure(LoggerContext context) {
        if (System.getProperty("logback.configurationFile") != null) {
            return ExecutionStatus.INVOKE_NEXT_IF_ANY;
        }
        ConsoleAppender<ILoggingEvent> stderr = new ConsoleAppender<>();
        stderr.setContext(context);
        stderr.setTarget("System.err");
        stderr.addFilter(new ClosedReplicaFilter());
        stderr.addFilter(new InterruptedQueryFilter());
        stderr.setName(STDERR);
        stderr.setEncoder(encoder(context));
        stderr.start();
        Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
        root.addAppender(stderr);
        root.setLevel(Level.WARN);
        context.getLogger("dev.stationmaster").setLevel(Level.toLevel(System.getProperty(LEVEL), Level.WARN));
        // Of the REST gateway, which writes to it only when told to.
        context.getLogger("access").setLevel(Level.INFO);
        // Ratis warns of every peer that is down, each time it tries.
        context.getLogger("org.apache.ratis").setLevel(Level.ERROR);
        return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
    }
}
