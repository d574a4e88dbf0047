/// Stationmaster beside nats-server, on the same machine, by the same client code: the works of a table, each in a
/// class. Started by `./bench broker`; no tests.
package dev.stationmaster.engine.bench;
