/// Key-value buckets and object stores, in the layout that NATS clients give their streams. Reads create no consumer.
@NullMarked
package dev.stationmaster.gateway.bucket;

import org.jspecify.annotations.NullMarked;
