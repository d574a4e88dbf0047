package dev.stationmaster.metadata;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;

/// Drops the error that Ratis logs for each append that reaches a replica while it opens or closes. The leader repeats
/// the append, and warns if the replica keeps refusing. Other failures of an append are logged.
final class ClosedReplicaFilter extends Filter<ILoggingEvent> {
    @Override
    public FilterReply decide(ILoggingEvent event) {
        IThrowableProxy cause = event.getThrowableProxy();
        boolean expected = cause != null
                && event.getLoggerName().startsWith("org.apache.ratis.")
                && String.valueOf(event.getMessage()).contains("Failed appendEntries")
                && isClosed(cause);
        return expected ? FilterReply.DENY : FilterReply.NEUTRAL;
    }

    /// The second form is that of an append that the close overtakes.
    private static boolean isClosed(IThrowableProxy cause) {
        return cause.getClassName().endsWith("ServerNotReadyException")
                || String.valueOf(cause.getMessage()).endsWith("is expected to be opened but it is CLOSED");
    }
}
