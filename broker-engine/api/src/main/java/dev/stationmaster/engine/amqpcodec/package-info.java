/// The encoding of AMQP 0-9-1 strings, field tables and message properties, and the stored header `sm-amqp`. Shared by
/// the AMQP server and by the code that shows or edits stored messages. Internal.
@NullMarked
package dev.stationmaster.engine.amqpcodec;

import org.jspecify.annotations.NullMarked;
