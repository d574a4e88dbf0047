package dev.stationmaster.desktop.cluster;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.Charset;
import org.junit.jupiter.api.Test;

class CodePageTest {
    @Test
    void refusesOnlyADirectoryOutsideTheCodePage() {
        Charset western = Charset.forName("windows-1252");
        CodePage.requireEncodable("C:\\Users\\Renée Smith", western);
        CodePage.requireEncodable("C:\\Users\\Анна", Charset.forName("windows-1251"));
        assertThatThrownBy(() -> CodePage.requireEncodable("C:\\Users\\Анна", western))
                .isInstanceOf(ClusterException.class)
                .hasMessageContainingAll("C:\\Users\\Анна", "windows-1252", "--data");
    }
}
