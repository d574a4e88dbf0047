package dev.stationmaster.gateway.group;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.contract.DeliveryEvents.Kind;
import dev.stationmaster.engine.message.OrderKey;
import dev.stationmaster.gateway.contract.KeyGuarantee;
import dev.stationmaster.gateway.contract.KeySample;
import dev.stationmaster.gateway.contract.MessagePlace;
import dev.stationmaster.gateway.contract.OrderFinding;
import dev.stationmaster.gateway.message.DeliveredKeys;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class KeyOrderAnalysisTest {
    private static final OrderKey CUSTOMER = OrderKey.parse("customer");

    private final KeyOrderAnalysis analysis = new KeyOrderAnalysis();

    private void add(Kind kind, int partition, long sequence, int deliveries, String key) {
        analysis.add(new Recording.Noted(partition, kind, sequence, "g", "", deliveries, 0, 1), key, "m");
    }

    private List<String> findings() {
        return analysis.findings().stream()
                .map(found -> found.kind() + " " + found.key() + " " + found.sequence())
                .toList();
    }

    @Test
    void otherKeysMayOvertakeAndBeSkipped() {
        add(Kind.DELIVERED, 1, 1, 1, "ana");
        add(Kind.DELIVERED, 1, 5, 1, "ben");
        add(Kind.ACKED, 1, 5, 1, "ben");
        add(Kind.DELIVERED, 1, 1, 2, "ana");
        add(Kind.ACKED, 1, 1, 2, "ana");
        add(Kind.DELIVERED, 1, 2, 1, "ana");

        assertThat(findings()).isEmpty();
    }

    @Test
    void whatHappensToAMessageAfterItsSuccessorWasDeliveredBreaksTheOrder() {
        add(Kind.DELIVERED, 1, 1, 1, "ana");
        add(Kind.DELIVERED, 1, 2, 1, "ana");
        add(Kind.ACKED, 1, 1, 1, "ana");
        add(Kind.DELIVERED, 1, 4, 1, "ana");
        add(Kind.DELIVERED, 1, 2, 2, "ana");
        add(Kind.DELIVERED, 1, 3, 1, "ana");

        assertThat(findings())
                .containsExactly("KEY_HELD_TWICE ana 1", "LATE_REDELIVERY ana 2", "GAP_UNEXPLAINED ana 3");
        assertThat(analysis.guarantee(CUSTOMER, 0).result()).isEqualTo(KeyGuarantee.BROKEN);
    }

    @Test
    void aResetAndAKeyInTwoPartitionsDoNotBreakIt() {
        add(Kind.DELIVERED, 1, 2, 1, "ana");
        add(Kind.MOVED, 1, 0, 0, null);
        add(Kind.DELIVERED, 1, 1, 1, "ana");
        add(Kind.DELIVERED, 2, 1, 1, "ana");

        assertThat(analysis.counts()).containsOnlyKeys(OrderFinding.Kind.KEY_IN_TWO_PARTITIONS);
        assertThat(analysis.isBroken()).isFalse();
    }

    @Test
    void unknownKeysProveNothing() {
        LongStream.rangeClosed(1, 20).forEach(sequence -> add(Kind.DELIVERED, 1, sequence, 1, null));

        assertThat(analysis.guarantee(CUSTOMER, 0))
                .isEqualTo(new KeyGuarantee("customer", KeyGuarantee.UNKNOWN, 0, 0, 20, 0));
    }

    @Test
    void theBusiestKeyLimitsTheParallelism() {
        Map<MessagePlace, DeliveredKeys.Key> keys = new HashMap<>();
        List<String> values = List.of("ana", "ana", "ana", "ben", "cem", "dia", "", "");
        for (int i = 0; i < values.size(); i++) {
            keys.put(new MessagePlace(1, i + 1), new DeliveredKeys.Key(values.get(i), false));
        }
        keys.put(new MessagePlace(2, 1), new DeliveredKeys.Key("ben", false));

        assertThat(KeyOrderAnalysis.sample(CUSTOMER, keys)).isEqualTo(new KeySample("customer", 9, 4, 2, 1, 3, false));
    }
}
