package dev.stationmaster.desktop.e2e;

import dev.stationmaster.testing.StartsProcesses;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@StartsProcesses
class DashboardTextsTest {
    @Test
    void everyTextExistsInBothLanguages(@TempDir Path scratch) {
        Path web = Product.root().resolve("gateway/src/main/resources/web");
        NpmClient.passes("dashboard-texts.mjs", web.toString(), scratch.toString());
    }
}
