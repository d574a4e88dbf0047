package dev.stationmaster.desktop.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.StringReader;
import org.junit.jupiter.api.Test;

class ServerSentEventTest {
    @Test
    void blocksAreReadOneAfterTheOther() throws IOException {
        BufferedReader lines = lines("id: 41\n\n: \n\nid: 42\nevent: node-down\ndata: {\"a\": 1}\n\n");
        assertThat(ServerSentEvent.read(lines)).isEqualTo(new ServerSentEvent("41", "", ""));
        assertThat(ServerSentEvent.read(lines)).isEqualTo(new ServerSentEvent("", "", ""));
        assertThat(ServerSentEvent.read(lines)).isEqualTo(new ServerSentEvent("42", "node-down", "{\"a\": 1}"));
        assertThatThrownBy(() -> ServerSentEvent.read(lines)).isInstanceOf(EOFException.class);
    }

    @Test
    void allFormsOfLinesAreUnderstood() throws IOException {
        assertThat(ServerSentEvent.read(lines("retry: 10\r\ndata:one\r\ndata\r\ndata:  two: 2\r\n\r\n")))
                .isEqualTo(new ServerSentEvent("", "", "one\n\n two: 2"));
    }

    @Test
    void whatWasCutOffDoesNotCount() {
        assertThatThrownBy(() -> ServerSentEvent.read(lines("id: 43\nevent: node-up\ndata: {}\n")))
                .isInstanceOf(EOFException.class);
    }

    private static BufferedReader lines(String text) {
        return new BufferedReader(new StringReader(text));
    }
}
