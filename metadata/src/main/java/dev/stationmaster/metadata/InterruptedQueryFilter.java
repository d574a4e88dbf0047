package dev.stationmaster.metadata;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;

/// Drops the connection pool's warnings on an interrupted thread. Interrupting a virtual thread, as a shutdown does,
/// closes the socket that it uses, and the pool would report that as a broken connection.
///
/// It must run on the thread that logs.
final class InterruptedQueryFilter extends Filter<ILoggingEvent> {
    @Override
    public FilterReply decide(ILoggingEvent event) {
        return Thread.currentThread().isInterrupted() && event.getLoggerName().startsWith("com.zaxxer.hikari.pool.")
                ? FilterReply.DENY
                : FilterReply.NEUTRAL;
    }
}
