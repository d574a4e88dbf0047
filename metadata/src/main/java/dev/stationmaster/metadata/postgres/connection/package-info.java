/// Opens connections to PostgreSQL, directly or through a connection pooler, and describes their failures.
@NullMarked
package dev.stationmaster.metadata.postgres.connection;

import org.jspecify.annotations.NullMarked;
