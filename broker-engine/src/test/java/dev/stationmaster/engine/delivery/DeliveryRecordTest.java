package dev.stationmaster.engine.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.contract.DeliveryEvents;
import dev.stationmaster.engine.contract.DeliveryEvents.Kind;
import org.junit.jupiter.api.Test;

class DeliveryRecordTest {
    private final DeliveryRecord record = new DeliveryRecord(5);

    @Test
    void theNewestEventsStay() {
        int all = DeliveryRecord.EVENTS_MAX + 2_000;
        for (int i = 1; i <= all; i++) {
            record.add(Kind.values()[i % 6], "c" + i % 3, null, i, i % 7, i * 10L);
        }
        DeliveryEvents.Page page = record.page(2, 0, 100_000, 1_000);
        assertThat(page.first()).isEqualTo(2_001);
        assertThat(page.last()).isEqualTo(all);
        assertThat(page.events()).hasSize(DeliveryRecord.EVENTS_MAX);
        for (DeliveryEvents.Event event : page.events()) {
            int i = (int) event.number();
            assertThat(event.sequence()).isEqualTo(i);
            assertThat(event.kind()).isEqualTo(Kind.values()[i % 6]);
            assertThat(page.consumers().get(event.consumer())).isEqualTo("c" + i % 3);
            assertThat(event.deliveries()).isEqualTo(i % 7);
            assertThat(event.atNanos()).isEqualTo(i * 10L + 1_000);
            assertThat(event.reader()).isEqualTo(-1);
        }
    }

    @Test
    void pagesGoOnWhereTheLastOneEnded() {
        for (int i = 1; i <= 25; i++) {
            record.add(Kind.DELIVERED, "c", null, i, 1, i);
        }
        assertThat(record.page(1, 0, 10, 0).events().getLast().number()).isEqualTo(10);
        assertThat(record.page(1, 10, 10, 0).events().getFirst().number()).isEqualTo(11);
        assertThat(record.page(1, 25, 10, 0).events()).isEmpty();
    }

    @Test
    void whoWasOvertakenIsUpToDateWithOnePage() {
        int all = 2 * DeliveryRecord.EVENTS_MAX;
        for (int i = 1; i <= all; i++) {
            record.add(Kind.DELIVERED, "c", null, i, 1, i);
        }
        DeliveryEvents.Page page = record.page(1, 7, 10, 0);
        assertThat(page.first()).isEqualTo(all - 9);
        assertThat(page.events().getLast().number()).isEqualTo(all);
        assertThat(record.page(1, 7, DeliveryEvents.EVENTS_MAX, 0).events()).hasSize(DeliveryRecord.SAMPLE_EVENTS);
    }
}
