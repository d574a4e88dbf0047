/// GraphQL: messages are operations, held against a schema.
/// [dev.stationmaster.engine.schema.graphql.GraphqlSchemas] is the way in.
@NullMarked
package dev.stationmaster.engine.schema.graphql;

import org.jspecify.annotations.NullMarked;
