package dev.stationmaster.desktop.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The manual states for each route what [HttpMatrix] finds on a running cluster.
class HttpPermissionsPageTest {
    /// The columns of the matrix. Each port admits one of the two kinds of user without a role.
    private static final List<String> USERS =
            List.of("root", "no role", "no role", "read only", "write only", "denied", "removed");

    private static final Map<String, Set<String>> ADMITTED = Map.ofEntries(
            Map.entry("nothing", Set.copyOf(USERS)),
            Map.entry("login", Set.of("root", "no role", "read only", "write only", "denied")),
            Map.entry("credentials", Set.of("root", "no role", "read only", "write only", "denied")),
            Map.entry("read", Set.of("root", "no role", "read only")),
            Map.entry("write", Set.of("root", "no role", "write only")),
            Map.entry("read or write", Set.of("root", "no role", "read only", "write only")),
            Map.entry("write on some name", Set.of("root", "no role", "write only", "denied")),
            Map.entry("read and write", Set.of("root", "no role")),
            Map.entry("read on *", Set.of("root", "no role")),
            Map.entry("own job", Set.of("root", "no role")),
            Map.entry("no role", Set.of("root", "no role")),
            Map.entry("root or self", Set.of("root")),
            Map.entry("root", Set.of("root")));

    @ParameterizedTest
    @ValueSource(strings = {"9000", "4444"})
    void everyRouteIsListedWithItsPermission(String port) throws IOException {
        Map<String, String> page = HttpMatrix.table("docs/reference/http-permissions.md", port)
                .collect(Collectors.toMap(cells -> cells.get(1), cells -> cells.get(2)));
        // A route has several rows if the body or the query can require more.
        Map<String, List<Set<String>>> matrix = new HttpMatrix(port, "", List.of())
                .rows().stream()
                        .collect(Collectors.groupingBy(
                                HttpMatrix.Row::call,
                                Collectors.mapping(HttpPermissionsPageTest::admitted, Collectors.toList())));

        assertThat(page).isNotEmpty().containsOnlyKeys(matrix.keySet());
        page.forEach((route, needs) ->
                assertThat(matrix.get(route)).as("%s needs %s", route, needs).contains(ADMITTED.get(needs)));
    }

    private static Set<String> admitted(HttpMatrix.Row row) {
        return IntStream.range(0, USERS.size())
                .filter(column -> !Set.of("no", "out").contains(row.cells().get(column)))
                .mapToObj(USERS::get)
                .collect(Collectors.toSet());
    }
}
