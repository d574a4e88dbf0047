package dev.stationmaster.desktop.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.testing.ApiBaseline;
import dev.stationmaster.testing.ProductClasses;
import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.platform.commons.support.ReflectionSupport;

/// The root and `contract` packages keep their signatures; see `api-compatibility.md`.
class JavaApiBaselineTest {
    private static final Pattern API_CLASS =
            Pattern.compile("dev\\.stationmaster\\.(metadata|engine|gateway|desktop)\\.(contract\\..*|[^.]*)");

    @Test
    void releasedTypesAndMembersAreKept() throws IOException {
        List<String> signatures = ReflectionSupport.streamAllClassesInPackage(
                        "dev.stationmaster", ProductClasses::contains, API_CLASS.asMatchPredicate())
                .filter(JavaSignatures::isAccessible)
                .flatMap(JavaSignatures::of)
                .toList();

        ApiBaseline.in("app-desktop/system-tests/src/test/baselines/java.txt").assertKeptBy(signatures);
    }

    public interface Store extends Runnable {
        int LIMIT = 1;

        List<String> read(long offset) throws IOException;

        default void flush() {}
    }

    @Test
    void signaturesCoverCallersAndImplementers() {
        assertThat(JavaSignatures.of(Store.class).map(line -> line.substring(line.indexOf(' ') + 1)))
                .containsExactlyInAnyOrder(
                        "interface",
                        "is Runnable",
                        "extensible, abstract methods [read, run]",
                        "static LIMIT: int",
                        "read(long): java.util.List<String> throws java.io.IOException",
                        "flush(): void");
    }
}
