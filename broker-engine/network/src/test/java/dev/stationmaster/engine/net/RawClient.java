package dev.stationmaster.engine.net;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.Socket;

/// A socket that speaks the protocol byte by byte.
final class RawClient implements AutoCloseable {
    private final Socket socket;
    private final InputStream in;

    RawClient(int port) {
        try {
            socket = new Socket("127.0.0.1", port);
            socket.setSoTimeout(60_000);
            socket.setTcpNoDelay(true);
            in = socket.getInputStream();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    RawClient send(String text) {
        return send(text.getBytes(UTF_8));
    }

    RawClient send(byte[] bytes) {
        try {
            socket.getOutputStream().write(bytes);
            return this;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// As [#lineOrPing], but skips the PING that the server sends two seconds after CONNECT.
    String line() {
        String line = lineOrPing();
        return "PING".equals(line) ? lineOrPing() : line;
    }

    /// Next line without its end; `null` when the server has closed.
    String lineOrPing() {
        try {
            StringBuilder line = new StringBuilder();
            for (int b = in.read(); b != '\n'; b = in.read()) {
                if (b < 0) {
                    return line.isEmpty() ? null : line.toString();
                }
                line.append((char) b);
            }
            return line.toString().stripTrailing();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Everything up to and with a PONG, as one text.
    String untilPong() {
        StringBuilder text = new StringBuilder();
        for (String line = line(); line != null; line = line()) {
            text.append(line).append('|');
            if (line.equals("PONG")) {
                break;
            }
        }
        return text.toString();
    }

    /// Reads the greeting and connects quietly.
    RawClient connect() {
        return connect("{\"verbose\":false,\"pedantic\":false,\"headers\":true,\"no_responders\":true,\"protocol\":1}");
    }

    RawClient connect(String json) {
        line();
        send("CONNECT " + json + "\r\nPING\r\n");
        untilPong();
        return this;
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
