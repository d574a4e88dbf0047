package dev.stationmaster.engine.mqtt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.net.ReassemblyBudget;
import dev.stationmaster.testing.TestRun;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class PacketFramerTest implements PacketFramer.Observer {
    private final AtomicLong nanos = new AtomicLong();
    private final ReassemblyBudget budget = new ReassemblyBudget(10_000, nanos::get);
    private final List<Integer> sizes = new ArrayList<>();
    private final List<ReasonCode> errors = new ArrayList<>();

    @Override
    public void onBytes() {}

    @Override
    public void onPacketEnd(int bytes) {
        sizes.add(bytes);
    }

    @Override
    public void onFramingError(MqttException error) {
        errors.add(error.code());
    }

    private EmbeddedChannel loggedIn() {
        PacketFramer framer = new PacketFramer(budget, 20_000, this);
        framer.onLoggedIn();
        return new EmbeddedChannel(framer);
    }

    private static byte[] packet(int remainingLength) {
        ByteBuf out = Unpooled.buffer().writeByte(0x10);
        MqttWire.writeVariableInt(out, remainingLength);
        return ByteBufUtil.getBytes(out.writeZero(remainingLength));
    }

    @Test
    void packetsComeOutWholeWhereverTheInputIsCut() {
        byte[] input = ByteBufUtil.getBytes(Unpooled.wrappedBuffer(packet(0), packet(200), packet(1), packet(0)));
        for (int cut = 0; cut <= input.length; cut++) {
            sizes.clear();
            EmbeddedChannel channel = loggedIn();
            channel.writeInbound(
                    Unpooled.wrappedBuffer(input, 0, cut), Unpooled.wrappedBuffer(input, cut, input.length - cut));

            assertThat(sizes).containsExactly(2, 203, 3, 2);
            assertThat(ByteBufUtil.getBytes(
                            Unpooled.wrappedBuffer(channel.inboundMessages().toArray(ByteBuf[]::new))))
                    .isEqualTo(input);
            channel.finishAndReleaseAll();
        }
    }

    @Test
    void aFullBudgetRefusesOnlyLargePacketsAndIsReleased() {
        EmbeddedChannel first = loggedIn();
        first.writeInbound(Unpooled.wrappedBuffer(packet(15_000), 0, 9_999));
        loggedIn().writeInbound(Unpooled.wrappedBuffer(packet(100), 0, 50));
        assertThat(errors).isEmpty();
        loggedIn().writeInbound(Unpooled.wrappedBuffer(packet(15_000), 0, 50));
        assertThat(errors).containsExactly(ReasonCode.QUOTA_EXCEEDED);

        first.close();
        assertThat(budget.usedBytes()).isZero();
    }

    @Test
    void theLargestSlowPacketGivesWayToAnotherClient() {
        EmbeddedChannel small = loggedIn();
        EmbeddedChannel large = loggedIn();
        small.writeInbound(Unpooled.wrappedBuffer(packet(15_000), 0, 1_000));
        large.writeInbound(Unpooled.wrappedBuffer(packet(15_000), 0, 8_900));
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(2));

        loggedIn()
                .writeInbound(
                        Unpooled.wrappedBuffer(packet(8_000), 0, 5_000),
                        Unpooled.wrappedBuffer(packet(8_000)).skipBytes(5_000));
        small.runPendingTasks();
        assertThat(sizes).hasSize(1);
        assertThat(errors).isEmpty();

        large.runPendingTasks();
        assertThat(errors).containsExactly(ReasonCode.QUOTA_EXCEEDED);
        small.close();
        assertThat(budget.usedBytes()).isZero();
    }

    @Test
    void aLargePacketThatNeverEndsReleasesTheBudget() {
        EmbeddedChannel channel = loggedIn();
        channel.writeInbound(Unpooled.wrappedBuffer(packet(15_000), 0, 5_000));
        assertThat(budget.usedBytes()).isPositive();
        channel.advanceTimeBy(121, TimeUnit.SECONDS);
        channel.runScheduledPendingTasks();

        assertThat(errors).containsExactly(ReasonCode.QUOTA_EXCEEDED);
        assertThat(budget.usedBytes()).isZero();
    }

    @Test
    void packetsBeforeTheLoginShareOneLimit() {
        EmbeddedChannel channel = new EmbeddedChannel(new PacketFramer(budget, 1 << 20, this));
        channel.writeInbound(Unpooled.wrappedBuffer(packet(40_000)), Unpooled.wrappedBuffer(packet(40_000)));

        assertThat(sizes).hasSize(1);
        assertThat(errors).containsExactly(ReasonCode.PACKET_TOO_LARGE);
        channel.finishAndReleaseAll();
    }

    @Test
    void randomInputLeaksNeitherBuffersNorBudget() {
        Random random = new Random(TestRun.seed());
        for (int round = 0; round < TestRun.repetitions(300, 30_000); round++) {
            EmbeddedChannel channel = loggedIn();
            List<ByteBuf> reads = new ArrayList<>();
            for (int count = 0; count < 4; count++) {
                byte[] bytes = new byte[1 + random.nextInt(4000)];
                random.nextBytes(bytes);
                reads.add(Unpooled.wrappedBuffer(bytes));
                channel.writeInbound(reads.getLast());
            }
            channel.finishAndReleaseAll();

            assertThat(reads).allMatch(read -> read.refCnt() == 0);
            assertThat(budget.usedBytes()).isZero();
        }
    }
}
