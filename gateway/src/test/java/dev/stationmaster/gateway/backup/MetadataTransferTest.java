package dev.stationmaster.gateway.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.metadata.MetadataStores;
import dev.stationmaster.metadata.StationDefaults;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MetadataTransferTest {
    /// The columns are seconds. An empty one is a setting that is not stored.
    @ParameterizedTest
    @CsvSource({
        "      ,    , true,      ,    ,   3600",
        "604800,    , true,      ,    , 604800",
        "604800,    , true,  3600,    , 604800",
        "      , 900, true,      ,    ,    900",
        "604800,    , true,      , 900,    900",
        "      ,    , false,     ,    , 604800",
        "  3600,    , false,     ,    , 604800",
        "604800,    , false, 3600,    ,   3600"
    })
    void onlyAnEmptyClusterAdoptsTheOriginalRetentionOfABackup(
            Long savedOriginal, Long savedChosen, boolean replacesCluster, Long original, Long chosen, long expected) {
        MetadataStores stores = MetadataStores.inMemory();
        settings(original, chosen).forEach(stores.settings()::put);
        BackupMetadata backup = new BackupMetadata(
                List.of(), List.of(), Map.of(), settings(savedOriginal, savedChosen), Map.of(), List.of(), null, null);

        new MetadataTransfer(stores, null, null).restoreSettings(backup, replacesCluster);

        assertThat(StationDefaults.of(stores.settings()).retentionValue()).isEqualTo(expected);
    }

    private static Map<String, String> settings(Long original, Long chosen) {
        Map<String, String> settings = new HashMap<>();
        if (original != null) {
            settings.put(StationDefaults.ORIGINAL_RETENTION, "message_age_sec=" + original);
        }
        if (chosen != null) {
            settings.put(StationDefaults.RETENTION, "message_age_sec=" + chosen);
        }
        return settings;
    }
}
