package dev.stationmaster.gateway.bucket;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.gateway.contract.KeyRevision;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BucketMessageTest {
    @ParameterizedTest
    @CsvSource({"MaxAge,purge,true", "Purge,purge,false", "Remove,delete,false"})
    void aMarkerOfTheBrokersIsNotAnEmptyValue(String reason, String operation, boolean expired) {
        Map<String, String> headers = Map.of("Nats-Marker-Reason", reason, "Nats-TTL", "1m0s");
        assertThat(new BucketMessage("$KV.b.k", 7, 1_000, headers, new byte[0], 0).toRevision("k", 10))
                .isEqualTo(new KeyRevision("k", 7, 1_000, operation, 0, "", expired, 61_000L));
    }
}
