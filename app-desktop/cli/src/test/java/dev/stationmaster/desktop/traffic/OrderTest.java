package dev.stationmaster.desktop.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class OrderTest {
    @Test
    void theFirstOrderThatNobodyCanBillComesSoonAndOthersNowAndThen() {
        long before = Order.idBefore(17_900_000_123L);
        long[] unpayable = LongStream.rangeClosed(1, 1000)
                .filter(i -> !Order.of(before + i).isPayable())
                .toArray();
        assertThat(unpayable).containsExactly(30, 280, 530, 780);
    }

    @Test
    void ordersUseEveryPartition() {
        long before = Order.idBefore(17_900_000_123L);
        assertThat(LongStream.range(before, before + 100)
                        .mapToObj(id -> Order.of(id).partitionIndex(3)))
                .containsOnly(0, 1, 2);
    }

    @Test
    void anOrderIsTheSameWhenItIsSentAgain() {
        assertThat(Order.of(42)).isEqualTo(Order.of(42)).isNotEqualTo(Order.of(43));
    }
}
