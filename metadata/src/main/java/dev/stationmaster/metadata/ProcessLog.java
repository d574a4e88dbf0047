package dev.stationmaster.metadata;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.encoder.LayoutWrappingEncoder;
import ch.qos.logback.core.spi.ContextAwareBase;
import org.slf4j.LoggerFactory;

/// The log of each of our processes: to stderr, since stdout is for the ready line. Logback finds it as a service.
///
/// It is no XML file, because reading one loads some 500 classes at each start. Who wants another log names such a
/// file in the property `logback.configurationFile`.
public final class ProcessLog extends ContextAwareBase implements Configurator {
    private static final String LEVEL = "stationmaster.log";

    /// For what runs long: it tells more than warnings, unless the property `stationmaster.log` names a level. To be
    /// called before the first logger is made.
    public static void tellMore() {
        System.setProperty(LEVEL, System.getProperty(LEVEL, "info"));
        // Through the log, which escapes the text of exceptions.
        Thread.setDefaultUncaughtExceptionHandler((thread, exception) -> LoggerFactory.getLogger(ProcessLog.class)
                .error("Uncaught exception in thread {}", thread.getName(), exception));
    }

    @Override
    public ExecutionStatus configure(LoggerContext context) {
        if (System.getProperty("logback.configurationFile") != null) {
            return ExecutionStatus.INVOKE_NEXT_IF_ANY;
        }
        LogLayout layout = new LogLayout();
        layout.setContext(context);
        layout.start();
        LayoutWrappingEncoder<ILoggingEvent> encoder = new LayoutWrappingEncoder<>();
        encoder.setContext(context);
        encoder.setLayout(layout);
        encoder.start();
        ConsoleAppender<ILoggingEvent> stderr = new ConsoleAppender<>();
        stderr.setContext(context);
        stderr.setTarget("System.err");
        stderr.setEncoder(encoder);
        stderr.addFilter(new ClosedReplicaFilter());
        stderr.addFilter(new InterruptedQueryFilter());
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
