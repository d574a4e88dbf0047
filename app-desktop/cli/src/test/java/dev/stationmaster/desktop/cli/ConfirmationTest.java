package dev.stationmaster.desktop.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.gateway.contract.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConfirmationTest {

    private record Person(@Nullable String answer, List<String> seen) implements Terminal {
        @Override
        public void println(String line) {
            seen.add(line);
        }

        @Override
        public Optional<String> readLine(String prompt) {
            seen.add(prompt);
            return Optional.ofNullable(answer);
        }

        @Override
        public Optional<String> readPassword(String prompt) {
            return readLine(prompt);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"y", " Yes "})
    void aTerminalSeesTheConsequenceAndMayAgree(String answer) {
        Person person = new Person(answer, new ArrayList<>());

        new Confirmation(Optional.of(person)).require("It is deleted.");

        assertThat(person.seen()).containsExactly("It is deleted.", "Continue? [y/N] ");
    }

    @ParameterizedTest
    @CsvSource({"n", "''", "yes please", ","})
    void anyOtherAnswerCancels(@Nullable String answer) {
        Confirmation confirmation = new Confirmation(Optional.of(new Person(answer, new ArrayList<>())));

        assertThatThrownBy(() -> confirmation.require("It is deleted.")).hasMessage("Canceled; nothing has changed");
    }

    @Test
    void aScriptGetsAUsageError() {
        assertThatThrownBy(() -> new Confirmation(Optional.empty()).require("It is deleted."))
                .hasMessage("It is deleted. Add --yes to confirm")
                .hasFieldOrPropertyWithValue("exitCode", 2);
    }

    @Test
    void onlyPermissionsThatTheNewRoleLacksAreLost() {
        Role before = new Role(List.of("orders", "eu-*"), List.of("publish:payments"), List.of(), List.of());

        assertThat(LostPermissions.of(before, new Role(List.of("o*", "eu*"), List.of("pay*"), List.of(), List.of())))
                .isEmpty();
        assertThat(LostPermissions.of(before, new Role(List.of("*"), List.of(), List.of("eu-1"), List.of())))
                .containsExactly("read eu-1", "write publish:payments");
        assertThat(LostPermissions.of(null, before)).containsExactly("full access");
    }
}
