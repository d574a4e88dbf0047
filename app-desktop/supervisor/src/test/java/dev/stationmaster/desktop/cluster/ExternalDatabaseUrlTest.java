package dev.stationmaster.desktop.cluster;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExternalDatabaseUrlTest {
    @ParameterizedTest
    @ValueSource(strings = {"app:hunter2@db/sm", "app:hunter2/x@db:5432/sm", "hunter2@db/sm"})
    void aLoginBeforeTheHostIsRefusedAndNotShown(String address) {
        assertThatThrownBy(() -> ExternalDatabase.requireNoLoginBeforeHost("jdbc:postgresql://" + address))
                .hasMessageContaining("login before the host")
                .hasMessageNotContaining("hunter2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"db:5432/a@b", "db/a@b", "[::1]:5432/a@b", "a:1,b:2/c@d", "db:5432/sm?user=app@db"})
    void anAtSignElsewhereIsAccepted(String address) {
        assertThatCode(() -> ExternalDatabase.requireNoLoginBeforeHost("jdbc:postgresql://" + address))
                .doesNotThrowAnyException();
    }
}
