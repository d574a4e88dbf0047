package dev.stationmaster.gateway.broker;

import io.nats.client.Options;
import io.nats.client.impl.SocketDataPortWithWriteTimeout;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// The NATS client's socket, whose writer rests after each write as its link's [Gathering] says. Public, since the
/// client makes it by its name.
public final class GatheringPort extends SocketDataPortWithWriteTimeout {
    private @Nullable Gathering gathering;

    @Override
    public void afterConstruct(Options options) {
        super.afterConstruct(options);
        if (options.getErrorListener() instanceof NatsLink link) {
            gathering = link.gathering();
        }
    }

    @Override
    public void write(byte[] bytes, int length) throws IOException {
        super.write(bytes, length);
        if (gathering != null) {
            gathering.rest(length);
        }
    }
}
