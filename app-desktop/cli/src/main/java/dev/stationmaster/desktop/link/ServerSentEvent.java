package dev.stationmaster.desktop.link;

import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.util.StringJoiner;

/// One block of a `text/event-stream`, as the HTML standard has it; a field that the block lacks is `""`.
///
/// A comment, which only says that the sender is still there, is a block without fields.
record ServerSentEvent(String id, String name, String data) {

    /// Waits for the next block.
    ///
    /// @throws EOFException at the end; a block that was begun there does not count
    static ServerSentEvent read(BufferedReader lines) throws IOException {
        String id = "";
        String name = "";
        StringJoiner data = new StringJoiner("\n");
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            if (line.isEmpty()) {
                return new ServerSentEvent(id, name, data.toString());
            }
            int colon = line.indexOf(':');
            String field = colon < 0 ? line : line.substring(0, colon);
            String value = colon < 0 ? "" : line.substring(colon + (line.startsWith(" ", colon + 1) ? 2 : 1));
            switch (field) {
                case "id" -> id = value;
                case "event" -> name = value;
                case "data" -> data.add(value);
                default -> {
                    // A comment, or what only browsers need.
                }
            }
        }
        throw new EOFException("the event stream was closed");
    }
}
