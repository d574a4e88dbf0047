package dev.stationmaster.gateway.broker;

import io.nats.client.impl.SocketDataPortWithWriteTimeout;
import java.io.IOException;
import java.io.InputStream;

/// The NATS Java client's default transport, read through a [HeaderWrappingStream]. The client creates one by class
/// name
/// for each connection attempt, so the class and its constructor must be public.
public final class HeaderWrappingPort extends SocketDataPortWithWriteTimeout {
    /// Looks up the socket's stream on each call, because the upgrade to TLS replaces it.
    private final HeaderWrappingStream wrapping = new HeaderWrappingStream(new InputStream() {
        @Override
        public int read() throws IOException {
            return in.read();
        }

        @Override
        public int read(byte[] destination, int offset, int length) throws IOException {
            return in.read(destination, offset, length);
        }
    });

    @Override
    public int read(byte[] destination, int offset, int length) throws IOException {
        return wrapping.read(destination, offset, length);
    }
}
