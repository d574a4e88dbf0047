/// The list of problems that need attention, which the console, the dashboard and `status` show. Each [AttentionCheck]
/// finds the
/// problems of one source, on the thread of the request.
@NullMarked
package dev.stationmaster.gateway.attention;

import org.jspecify.annotations.NullMarked;
