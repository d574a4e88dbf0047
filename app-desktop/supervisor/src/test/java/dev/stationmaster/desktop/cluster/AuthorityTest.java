package dev.stationmaster.desktop.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.contract.PemFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuthorityTest {
    private static final Instant TODAY = Instant.parse("2026-06-01T12:00:00Z");

    @Test
    void aCertificateFromAWrongDateIsReplacedAndTheCaIsKept(@TempDir Path folder) throws IOException {
        Authority authority = new Authority(folder, "test");
        authority.provide(Set.of("localhost"), TODAY);
        String ca = Files.readString(authority.certificate(Authority.CA));

        for (Instant now : List.of(Instant.EPOCH, TODAY.plus(Duration.ofDays(1000)), TODAY)) {
            authority.provide(Set.of("localhost"), now);
        }

        assertThat(PemFiles.certificates(authority.certificate(Authority.SERVER))[0].getNotBefore())
                .isBefore(TODAY);
        assertThat(authority.certificate(Authority.CA)).hasContent(ca);
    }
}
