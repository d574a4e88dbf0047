/// Enforces the permissions that `http-permissions.md` describes, on both ports, before any handler runs.
@NullMarked
package dev.stationmaster.gateway.permission;

import org.jspecify.annotations.NullMarked;
