import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// The text of THIRD-PARTY.txt: the components, and then each distinct license text once, by number.
final class ListText {
    private static final String RULE = "=".repeat(80);

    private final List<String> entries = new ArrayList<>();
    private final Map<String, Integer> numbers = new LinkedHashMap<>();

    /// @param fields such as the license and the source; empty ones are left out
    void add(String name, List<Map.Entry<String, String>> fields, List<String> texts) {
        StringBuilder entry = new StringBuilder(name).append('\n');
        fields.stream()
                .filter(field -> !field.getValue().isEmpty())
                .forEach(field -> entry.append("  " + field.getKey() + ": " + field.getValue() + "\n"));
        String references = texts.stream()
                .map(this::number)
                .distinct()
                .map(number -> "[" + number + "]")
                .collect(Collectors.joining(" "));
        entries.add(entry + "  Texts: " + references + "\n");
    }

    private int number(String text) {
        return numbers.computeIfAbsent(text.replace("\r\n", "\n").stripTrailing(), _ -> numbers.size() + 1);
    }

    String text() {
        StringBuilder text = new StringBuilder("""
                Third-party software in this package of Stationmaster

                The numbers refer to the license texts and notices after the list. Where a component
                offers a choice of licenses, it is used under one whose text is included. A text may
                also describe parts of its project that this package does not contain.

                """);
        text.append(String.join("\n", entries));
        numbers.forEach(
                (license, number) -> text.append("\n%s\n[%d]\n%s\n%s\n".formatted(RULE, number, RULE, license)));
        return text.toString();
    }
}
