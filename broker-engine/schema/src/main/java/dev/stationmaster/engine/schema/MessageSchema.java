package dev.stationmaster.engine.schema;

import java.util.List;
import java.util.Optional;

/// A schema that was read without fault. Immutable; any number of threads may ask at once.
///
/// A look at a message ends in bounded time, whatever schema and message are: what takes too long is a [Violation] of
/// the rule `time`.
public interface MessageSchema {

    /// The first rule that a message breaks; empty when it fits.
    Optional<Violation> judge(byte[] payload);

    /// The message as JSON text with the schema's names, for people; the payload itself for kinds that are text.
    ///
    /// @throws UnreadableException when it does not fit
    String readable(byte[] payload) throws UnreadableException;

    /// [#readable] for filters: a value that has a second form is an array of both, such as the name and the number
    /// of an enum. Filters look through arrays, so either form matches.
    ///
    /// @throws UnreadableException when the message does not match the schema
    default String searchable(byte[] payload) throws UnreadableException {
        return readable(payload);
    }

    /// What clients are sent, in the dialect that all of them can read; at most laxer than the schema.
    ///
    /// @param name of the schema, and `version` its number: clients look a protobuf file up by them
    ClientSchema forClients(String name, int version);

    /// Messages that the text defines, the one that counts first; empty where a text stands for one message.
    List<String> messages();
}
