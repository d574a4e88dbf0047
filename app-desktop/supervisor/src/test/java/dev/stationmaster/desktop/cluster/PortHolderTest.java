package dev.stationmaster.desktop.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PortHolderTest {
    @Test
    void netstatNamesListenersInAnyLanguage() {
        String output = """
                Connexions actives

                  Proto  Adresse locale    Adresse distante   État
                  TCP    0.0.0.0:15672     0.0.0.0:0          LISTENING       11
                  TCP    127.0.0.1:5672    127.0.0.1:50000    ESTABLISHED     12
                  TCP    0.0.0.0:5672      0.0.0.0:0          ABHÖREN         13
                  TCP    [::]:5672         [::]:0             IN ASCOLTO      14
                  UDP    0.0.0.0:5672      *:*                                15
                """;
        assertThat(PortHolder.netstatListeners(output, 5672)).containsExactly("13", "14");
    }
}
