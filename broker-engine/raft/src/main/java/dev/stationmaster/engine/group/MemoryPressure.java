package dev.stationmaster.engine.group;

/// What leaders refuse because of the heap that a node's streams use, in ascending order.
public enum MemoryPressure {
    NONE,

    /// Messages that would add a subject to a stream that has many.
    NEW_SUBJECTS,

    /// All messages. Acknowledgements, deletes and purges go on.
    MESSAGES
}
