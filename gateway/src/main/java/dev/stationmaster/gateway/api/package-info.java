/// The endpoints of the management API (port 9000), each declared once with its types, permission and audit event.
/// The server, its OpenAPI document and the Java client all use these declarations.
@NullMarked
package dev.stationmaster.gateway.api;

import org.jspecify.annotations.NullMarked;
