package dev.stationmaster.engine.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.contract.DeliveryEvents;
import dev.stationmaster.engine.contract.DeliveryEvents.Kind;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DeliveryRecordTest {
    private final DeliveryRecord record = new DeliveryRecord(new RecordingBudget(1 << 20, true), 5);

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

    /// 1,000 stations of three partitions on the smallest default heap; the first ones have filled the budget.
    @Test
    void manyStreamsShareTheBudgetAndEachKeepsItsNewestEvents() {
        long eventsMax = (384L << 20) / 32 / DeliveryRecord.EVENT_BYTES;
        RecordingBudget budget = new RecordingBudget(eventsMax, true);
        List<DeliveryRecord> records = new ArrayList<>();
        for (int i = 0; i < 3_000; i++) {
            records.add(new DeliveryRecord(budget, 0));
            fill(records.getLast(), i < 12 ? DeliveryRecord.EVENTS_MAX : 200);
            assertThat(budget.reservedEvents()).isLessThanOrEqualTo(eventsMax + (long) i * DeliveryRecord.EVENTS_MIN);
        }
        assertThat(records.getFirst().capacity()).isEqualTo(DeliveryRecord.EVENTS_MAX);
        assertThat(records.getLast().capacity()).isEqualTo(DeliveryRecord.EVENTS_MIN);

        // Each round frees an eighth of the budget for the records that are below their share.
        for (int round = 0; round < 8; round++) {
            records.forEach(DeliveryRecord::maybeShrink);
            records.forEach(one -> fill(one, 200));
        }

        assertThat(budget.reservedEvents())
                .isEqualTo(records.stream().mapToLong(DeliveryRecord::capacity).sum())
                .isLessThanOrEqualTo(eventsMax);
        assertThat(records.stream().mapToInt(DeliveryRecord::capacity).min()).hasValue(128);
        for (DeliveryRecord one : List.of(records.getFirst(), records.getLast())) {
            List<DeliveryEvents.Event> events = one.page(1, 0, 10_000, 0).events();
            assertThat(events.subList(events.size() - 64, events.size()))
                    .extracting(DeliveryEvents.Event::sequence)
                    .isSorted()
                    .startsWith(137L)
                    .endsWith(200L);
        }
        records.forEach(DeliveryRecord::close);
        assertThat(budget.reservedEvents()).isZero();
    }

    private static void fill(DeliveryRecord target, int events) {
        for (int i = 1; i <= events; i++) {
            target.add(Kind.DELIVERED, "group", "client", i, 1, i);
        }
    }

    @Test
    void membersAreNamedAfterAnyNumberOfConnections() {
        for (int i = 1; i <= 20_000; i++) {
            record.add(Kind.DELIVERED, "c", "client-" + i, i, 1, i);
        }
        assertThat(record.page(1, 19_999, 10, 0).readers()).containsExactly("client-20000");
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
