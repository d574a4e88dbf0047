package dev.stationmaster.engine.monitor;

import dev.stationmaster.engine.metrics.NodeMetrics;
import dev.stationmaster.engine.net.EventLoops;
import dev.stationmaster.engine.net.HttpRequestLimits;
import dev.stationmaster.engine.net.Listener;
import dev.stationmaster.engine.net.Strangers;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import java.util.concurrent.Semaphore;

/// Serves the monitoring port. Meant to run before anything is recovered, so that probes see a node that is starting.
public final class MonitorServer implements AutoCloseable {
    private static final int REQUEST_BYTES_MAX = 64 * 1024;
    private static final int REQUESTS_MAX = 32;
    private static final int STRANGERS_MAX = 256;

    private final MonitorPages pages;
    private final Listener listener;

    public MonitorServer(EventLoops loops, NodeMetrics metrics) {
        pages = new MonitorPages(metrics);
        Semaphore working = new Semaphore(REQUESTS_MAX);
        Strangers strangers = new Strangers(STRANGERS_MAX);
        listener = new Listener("monitoring", loops, new ChannelInitializer<Channel>() {
            @Override
            protected void initChannel(Channel channel) {
                RequestTimeout timeout = new RequestTimeout();
                channel.pipeline().addLast("timeout", timeout);
                HttpRequestLimits.addCodec(channel.pipeline())
                        .addLast("aggregator", new HttpRequestLimits(REQUEST_BYTES_MAX))
                        .addLast("pages", new MonitorHandler(pages, working, strangers, timeout));
            }
        });
    }

    /// Claims the port, 0 being any free one, and serves at once.
    ///
    /// @throws dev.stationmaster.engine.net.PortTakenException when somebody else has it
    public void start(String host, int port) {
        listener.bind(host, port);
        listener.start();
    }

    /// Until this is called, only `/`, `/stacksz` and a failing `/healthz` are served.
    public void serve(JsonPages jsonPages) {
        pages.serve(jsonPages);
    }

    public int port() {
        return listener.port();
    }

    @Override
    public void close() {
        listener.close();
    }
}
