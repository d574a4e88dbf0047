package dev.stationmaster.metadata;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.StackTraceElementProxy;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.LayoutBase;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Formats a log event as `time LEVEL [thread] Logger - message`, followed by a stack trace if there is one.
///
/// Messages contain text from clients, such as user names and subjects. Line breaks and other control characters are
/// escaped, also in exception messages, so that this text cannot forge a log line or control a terminal.
final class LogLayout extends LayoutBase<ILoggingEvent> {
    private final DateTimeFormatter time =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss.SSS", Locale.ROOT).withZone(ZoneId.systemDefault());

    @Override
    public String doLayout(ILoggingEvent event) {
        String logger = event.getLoggerName();
        String line = "%s %-5s [%s] %s - %s"
                .formatted(
                        time.format(event.getInstant()),
                        event.getLevel(),
                        event.getThreadName(),
                        logger.substring(logger.lastIndexOf('.') + 1),
                        event.getFormattedMessage());
        IThrowableProxy exception = event.getThrowableProxy();
        return escape(line)
                + System.lineSeparator()
                + (exception == null ? "" : ThrowableProxyUtil.asString(new EscapedException(exception)));
    }

    private static String escape(String text) {
        StringBuilder escaped = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); i++) {
            char next = text.charAt(i);
            if (next == '\n' || next == '\r') {
                escaped.append(next == '\n' ? "\\n" : "\\r");
            } else if (isUnsafe(next)) {
                escaped.append("\\u").append(HexFormat.of().toHexDigits(next));
            } else {
                escaped.append(next);
            }
        }
        return escaped.toString();
    }

    /// Control characters, Unicode's line separators, and the characters that reorder the text after them.
    private static boolean isUnsafe(char character) {
        return (Character.isISOControl(character) && character != '\t')
                || (character >= 0x2028 && character <= 0x202E)
                || (character >= 0x2066 && character <= 0x2069);
    }

    private record EscapedException(IThrowableProxy original) implements IThrowableProxy {
        @Override
        public String getMessage() {
            return escape(String.valueOf(original.getMessage()));
        }

        @Override
        public String getClassName() {
            return original.getClassName();
        }

        @Override
        public StackTraceElementProxy[] getStackTraceElementProxyArray() {
            return original.getStackTraceElementProxyArray();
        }

        @Override
        public int getCommonFrames() {
            return original.getCommonFrames();
        }

        @Override
        public @Nullable IThrowableProxy getCause() {
            return original.getCause() == null ? null : new EscapedException(original.getCause());
        }

        @Override
        public IThrowableProxy[] getSuppressed() {
            return Arrays.stream(original.getSuppressed())
                    .map(EscapedException::new)
                    .toArray(IThrowableProxy[]::new);
        }

        @Override
        public boolean isCyclic() {
            return original.isCyclic();
        }
    }
}
