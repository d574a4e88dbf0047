/// Compares the broker's AMQP behaviour with RabbitMQ's, by sending the same random steps to both.
@NullMarked
package dev.stationmaster.desktop.rabbitmq;

import org.jspecify.annotations.NullMarked;
