/// Who may make which call, on both ports: `docs/http-permissions.md` as code. The sites ask here before any
/// handler runs, on the thread of the call.
@NullMarked
package dev.stationmaster.gateway.permission;

import org.jspecify.annotations.NullMarked;
