package dev.stationmaster.engine.contract.filter;

/// A value as it was typed, without its quotes and escapes.
///
/// @param from index of its first character in the filter, and `to` the index after its last
record Token(int from, int to, String text, boolean isQuoted) {
    FilterSyntaxException error(String message) {
        return new FilterSyntaxException(from, to, message);
    }
}
