package dev.stationmaster.engine.stationclient;

/// The last value of a key in a [RecordTable]. Nobody may change the array.
///
/// @param revision ascends within the table with every write
public record StoredRecord(String key, long revision, byte[] value) {}
