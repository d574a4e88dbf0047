package dev.stationmaster.gateway;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Locale;

/// A client that sends what it is told, byte by byte, which no HTTP library does. Keeps its connection as long
/// as the server does.
final class RawHttp implements AutoCloseable {

    /// @param head status line and headers
    record Answer(int status, String head, String body) {}

    private final int port;
    private Socket socket;
    private InputStream in;

    RawHttp(String url) throws IOException {
        this.port = URI.create(url).getPort();
        open();
    }

    private void open() throws IOException {
        socket = new Socket("127.0.0.1", port);
        socket.setSoTimeout(60_000);
        in = new BufferedInputStream(socket.getInputStream());
    }

    /// @param headers each ended by CRLF
    Answer send(String method, String target, String headers, String body) throws IOException {
        return sendTo("127.0.0.1:" + port, method, target, headers, body);
    }

    /// @param host what `Host` says
    Answer sendTo(String host, String method, String target, String headers, String body) throws IOException {
        byte[] bytes = (method + " " + target + " HTTP/1.1\r\nHost: " + host + "\r\n" + headers + "Content-Length: "
                        + body.length() + "\r\n\r\n" + body)
                .getBytes(StandardCharsets.ISO_8859_1);
        socket.getOutputStream().write(bytes);
        Answer answer = read(method.equals("HEAD"));
        if (answer.head.toLowerCase(Locale.ROOT).contains("connection: close")) {
            socket.close();
            open();
        }
        return answer;
    }

    /// Sends each piece of the body as one chunk, and keeps the connection whatever the server asks for.
    Answer sendChunked(String method, String target, String headers, String... pieces) throws IOException {
        StringBuilder request = new StringBuilder(method + " " + target + " HTTP/1.1\r\nHost: 127.0.0.1:" + port
                + "\r\n" + headers + "Transfer-Encoding: chunked\r\n\r\n");
        for (String piece : pieces) {
            request.append(Integer.toHexString(piece.length()))
                    .append("\r\n")
                    .append(piece)
                    .append("\r\n");
        }
        socket.getOutputStream().write(request.append("0\r\n\r\n").toString().getBytes(StandardCharsets.ISO_8859_1));
        return read(false);
    }

    private Answer read(boolean isHead) throws IOException {
        String head = until("\r\n\r\n");
        int status = Integer.parseInt(head.substring(9, 12));
        String lower = head.toLowerCase(Locale.ROOT);
        if (!isHead && lower.contains("transfer-encoding: chunked") && !lower.contains("text/event-stream")) {
            return new Answer(status, head, chunks());
        }
        int length = lower.indexOf("content-length: ");
        int bytes = isHead || length < 0
                ? 0
                : Integer.parseInt(lower.substring(length + 16, lower.indexOf("\r\n", length))
                        .strip());
        return new Answer(status, head, new String(in.readNBytes(bytes), StandardCharsets.UTF_8));
    }

    private String chunks() throws IOException {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        int bytes;
        do {
            bytes = Integer.parseInt(until("\r\n").strip(), 16);
            body.write(in.readNBytes(bytes));
            in.skipNBytes(2);
        } while (bytes > 0);
        return body.toString(StandardCharsets.UTF_8);
    }

    private String until(String end) throws IOException {
        StringBuilder text = new StringBuilder();
        while (text.indexOf(end) < 0) {
            int next = in.read();
            if (next < 0) {
                throw new EOFException("the server closed after: " + text);
            }
            text.append((char) next);
        }
        return text.toString();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
