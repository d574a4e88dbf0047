/// MQTT topics: their tree, last values, rates and history, and the retained messages. Runs on the threads of requests.
@NullMarked
package dev.stationmaster.gateway.topic;

import org.jspecify.annotations.NullMarked;
