/// The words with which people look for messages: `amount > 100 and headers.region = "eu"`. Leaders search with them,
/// the console explains with them. Pure.
@NullMarked
package dev.stationmaster.engine.contract.filter;

import org.jspecify.annotations.NullMarked;
