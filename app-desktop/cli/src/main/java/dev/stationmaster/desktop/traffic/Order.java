package dev.stationmaster.desktop.traffic;

import java.util.List;
import java.util.Random;

/// An order of a shop that does not exist. The same id gives the same order.
record Order(long id, String customer, double amount, String currency, String region, List<Item> items) {
    private static final int UNPAYABLE_EVERY = 250;
    private static final List<String> CUSTOMERS = List.of("ana", "ben", "chloe", "deniz", "emil", "farah", "goran");
    private static final List<String> REGIONS = List.of("eu", "us", "asia");
    private static final List<String> GOODS = List.of("TK-204", "TK-311", "SN-017", "BR-950");

    record Item(String sku, int count) {}

    static Order of(long id) {
        Random random = new Random(id);
        int count = 1 + random.nextInt(3);
        return new Order(
                id,
                any(CUSTOMERS, random),
                count * (995 + 10 * random.nextInt(400)) / 100.0,
                id % UNPAYABLE_EVERY == 0 ? "???" : "EUR",
                any(REGIONS, random),
                List.of(new Item(any(GOODS, random), count)));
    }

    /// An id from which the first order that nobody can bill is not far.
    static long idBefore(long id) {
        return id - id % UNPAYABLE_EVERY + UNPAYABLE_EVERY - 30;
    }

    /// The index of its customer's partition. Hashing so few customers would leave partitions without any.
    int partitionIndex(int partitions) {
        return partitions == 1 ? 0 : CUSTOMERS.indexOf(customer) % partitions;
    }

    boolean isPayable() {
        return "EUR".equals(currency);
    }

    private static String any(List<String> list, Random random) {
        return list.get(random.nextInt(list.size()));
    }
}
