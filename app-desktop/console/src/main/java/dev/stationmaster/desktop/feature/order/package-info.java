/// Order as deliveries show it: a consumer group's lanes and findings, and the way of one message.
@NullMarked
package dev.stationmaster.desktop.feature.order;

import org.jspecify.annotations.NullMarked;
