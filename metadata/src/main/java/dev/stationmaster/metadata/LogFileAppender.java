package dev.stationmaster.metadata;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.encoder.LayoutWrappingEncoder;
import ch.qos.logback.core.rolling.RollingFileAppender;
import ch.qos.logback.core.rolling.RollingPolicyBase;
import ch.qos.logback.core.rolling.RolloverFailure;
import ch.qos.logback.core.rolling.SizeBasedTriggeringPolicy;
import ch.qos.logback.core.util.Duration;
import ch.qos.logback.core.util.FileSize;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/// Sets up Logback to write a file of bounded size.
final class LogFileAppender {
    private static final long FILE_BYTES_MAX = 1 << 20;

    private LogFileAppender() {}

    /// The result is not started if the file cannot be written.
    static Appender<ILoggingEvent> start(
            LoggerContext context, LayoutWrappingEncoder<ILoggingEvent> encoder, Path file) {
        encoder.setCharset(StandardCharsets.UTF_8);
        RollingFileAppender<ILoggingEvent> appender = new RollingFileAppender<>();
        appender.setContext(context);
        appender.setName("file");
        appender.setFile(file.toString());
        appender.setEncoder(encoder);
        KeepOneFile rolling = new KeepOneFile(file);
        rolling.setContext(context);
        rolling.setParent(appender);
        appender.setRollingPolicy(rolling);
        SizeBasedTriggeringPolicy<ILoggingEvent> trigger = new SizeBasedTriggeringPolicy<>();
        trigger.setMaxFileSize(new FileSize(FILE_BYTES_MAX));
        trigger.setContext(context);
        // By default it checks the size once a minute.
        trigger.setCheckIncrement(Duration.buildByMilliseconds(0));
        trigger.start();
        appender.setTriggeringPolicy(trigger);
        appender.start();
        return appender;
    }

    /// Logback's own policies read the path as a pattern, in which `%`, `(` and `\` have a meaning.
    private static final class KeepOneFile extends RollingPolicyBase {
        private final Path file;

        KeepOneFile(Path file) {
            this.file = file;
        }

        @Override
        public void rollover() {
            try {
                FileReplacement.replace(file, file.resolveSibling(file.getFileName() + ".1"));
            } catch (IOException failure) {
                throw new RolloverFailure("Failed to rename " + file, failure);
            }
        }

        @Override
        public String getActiveFileName() {
            return file.toString();
        }
    }
}
