package dev.stationmaster.engine.schema.json;

/// Goes over the properties of an object that stand as programs mostly write them: in the order of its schema, with
/// no blanks or with those of Python. Made by a [RoutineWriter]; has no state.
abstract class Routine {
    /// @param from offset of the brace that opens the object
    /// @param values [Outline#properties]
    /// @return a bit for each property passed in the upper half; in the lower the offset behind them,
    ///     or [Glance#DOUBT]
    /// @throws OutOfTime as the judge does
    abstract long pass(byte[] in, int from, Outline[] values, Glance glance);
}
