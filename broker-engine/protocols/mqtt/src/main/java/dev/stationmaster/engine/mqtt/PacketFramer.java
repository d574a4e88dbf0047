package dev.stationmaster.engine.mqtt;

import dev.stationmaster.engine.net.LoginDeadline;
import dev.stationmaster.engine.net.ReassemblyBudget;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.ReferenceCountUtil;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Cuts the byte stream into whole packets and checks their length, so that Netty's decoder never buffers. Confined to
/// the event loop.
final class PacketFramer extends ChannelInboundHandlerAdapter {
    private static final int HEADER_BYTES_MAX = 5;
    private static final int CONNECT_BYTE = 0x10;

    /// Smaller packets do not need the budget, so a client that exhausts it does not disturb them.
    private static final int UNBUDGETED_BYTES = 4096;

    private static final long REASSEMBLY_SECONDS_MAX = 120;

    private final ReassemblyBudget budget;
    private final int packetBytesMax;
    private final Observer observer;
    private @Nullable ByteBuf partial;
    private @Nullable Future<?> deadline;
    private ReassemblyBudget.@Nullable Reservation reservation;
    private long bytesBeforeLogin;
    private boolean isLoggedIn;
    private boolean isStopped;

    interface Observer {
        void onBytes();

        /// The next handler was given a packet of this size.
        void onPacketEnd(int bytes);

        /// Nothing more is passed on.
        void onFramingError(MqttException error);
    }

    PacketFramer(ReassemblyBudget budget, int packetBytesMax, Observer observer) {
        this.budget = budget;
        this.packetBytesMax = packetBytesMax;
        this.observer = observer;
    }

    void onLoggedIn() {
        isLoggedIn = true;
    }

    /// Discards all further input.
    void stop() {
        isStopped = true;
        ReferenceCountUtil.release(takePartial());
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf in = (ByteBuf) message;
        try {
            observer.onBytes();
            while (in.isReadable() && !isStopped) {
                ByteBuf packet = next(context, in);
                if (packet != null) {
                    int bytes = packet.readableBytes();
                    bytesBeforeLogin += isLoggedIn ? 0 : bytes;
                    context.fireChannelRead(packet);
                    observer.onPacketEnd(bytes);
                }
            }
        } catch (MqttException e) {
            stop();
            observer.onFramingError(e);
        } finally {
            in.release();
        }
    }

    /// Consumes at least one byte.
    private @Nullable ByteBuf next(ChannelHandlerContext context, ByteBuf in) {
        ByteBuf started = partial;
        if (started == null) {
            int size = packetSize(in);
            if (size > 0 && size <= in.readableBytes()) {
                return in.readRetainedSlice(size);
            }
            started = Unpooled.buffer(HEADER_BYTES_MAX);
            partial = started;
        }
        int size = packetSize(started);
        int count = size == 0 ? 1 : Math.min(in.readableBytes(), size - started.readableBytes());
        if (isLoggedIn && size > UNBUDGETED_BYTES) {
            reserve(context, count, size);
        }
        started.writeBytes(in, count);
        return packetSize(started) == started.readableBytes() ? takePartial() : null;
    }

    /// Including the fixed header; 0 while that is incomplete.
    private int packetSize(ByteBuf bytes) {
        int start = bytes.readerIndex();
        if (!isLoggedIn && bytesBeforeLogin == 0 && bytes.isReadable() && bytes.getByte(start) != CONNECT_BYTE) {
            throw MqttException.protocolError("the first packet must be CONNECT");
        }
        int remaining = 0;
        for (int i = 1; i < HEADER_BYTES_MAX; i++) {
            if (i >= bytes.readableBytes()) {
                return 0;
            }
            int digit = bytes.getByte(start + i);
            remaining |= (digit & 0x7f) << (7 * (i - 1));
            if (digit >= 0) {
                return checked(remaining + i + 1);
            }
        }
        throw MqttException.malformed("remaining length has more than 4 bytes");
    }

    private int checked(int size) {
        long limit = isLoggedIn ? packetBytesMax : LoginDeadline.BYTES_MAX - bytesBeforeLogin;
        if (size > limit) {
            throw new MqttException(
                    ReasonCode.PACKET_TOO_LARGE,
                    "packet of " + size + " bytes exceeds the limit of " + limit + " bytes"
                            + (isLoggedIn ? "" : " before login"));
        }
        return size;
    }

    private void reserve(ChannelHandlerContext context, int count, int size) {
        if (reservation == null) {
            reservation = budget.newReservation(() -> context.executor().execute(this::onEvicted));
        }
        if (!reservation.tryGrow(count)) {
            throw new MqttException(
                    ReasonCode.QUOTA_EXCEEDED,
                    "partly received packets exceed the node's limit of " + budget.bytesMax() + " bytes");
        }
        if (deadline == null) {
            deadline = context.executor().schedule(() -> onDeadline(size), REASSEMBLY_SECONDS_MAX, TimeUnit.SECONDS);
        }
    }

    private void onEvicted() {
        if (reservation != null && reservation.isEvicted()) {
            stop();
            observer.onFramingError(new MqttException(
                    ReasonCode.QUOTA_EXCEEDED,
                    "a slow packet was dropped at the node's limit of " + budget.bytesMax() + " bytes for those"));
        }
    }

    private void onDeadline(int size) {
        stop();
        observer.onFramingError(new MqttException(
                ReasonCode.QUOTA_EXCEEDED,
                "packet of " + size + " bytes did not arrive within " + REASSEMBLY_SECONDS_MAX + " s"));
    }

    private @Nullable ByteBuf takePartial() {
        ByteBuf taken = partial;
        partial = null;
        if (reservation != null) {
            reservation.release();
        }
        if (deadline != null) {
            deadline.cancel(false);
            deadline = null;
        }
        return taken;
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        stop();
    }
}
