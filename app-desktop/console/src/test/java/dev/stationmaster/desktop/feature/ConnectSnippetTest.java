package dev.stationmaster.desktop.feature;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.snippets.Snippets;
import dev.stationmaster.gateway.contract.ConnectView;
import java.util.List;
import org.junit.jupiter.api.Test;

/// What the console offers to copy.
class ConnectSnippetTest {
    @Test
    void callsTheGatewayAsItListens() {
        ConnectView view = new ConnectView(
                "127.0.0.1",
                6666,
                List.of("127.0.0.1:6666"),
                7770,
                "https://127.0.0.1:4444",
                9000,
                7777,
                "root",
                1,
                null);
        assertThat(Snippets.of(view, "memphis"))
                .filteredOn(snippet -> snippet.name().equals("curl"))
                .singleElement()
                .satisfies(snippet -> assertThat(snippet.code())
                        .contains("curl -s 'https://127.0.0.1:4444/auth/authenticate'")
                        .contains("curl -s 'https://127.0.0.1:4444/stations/hello/produce/single'"));
    }
}
