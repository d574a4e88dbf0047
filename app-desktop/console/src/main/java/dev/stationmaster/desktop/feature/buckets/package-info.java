/// The screens of key-value buckets and object stores.
@NullMarked
package dev.stationmaster.desktop.feature.buckets;

import org.jspecify.annotations.NullMarked;
