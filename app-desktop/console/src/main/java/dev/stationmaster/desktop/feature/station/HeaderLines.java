package dev.stationmaster.desktop.feature.station;

import static dev.stationmaster.desktop.i18n.Texts.t;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Headers as they are typed, one `name: value` per line.
///
/// @param headers those before the first invalid line
/// @param problem what is wrong with that line; `""` if all are valid
record HeaderLines(Map<String, String> headers, String problem) {

    static HeaderLines parse(String text) {
        Map<String, String> headers = new LinkedHashMap<>();
        List<String> lines = text.lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            if (lines.get(i).isBlank()) {
                continue;
            }
            String[] parts = lines.get(i).split(":", 2);
            String name = parts[0].strip();
            if (parts.length < 2 || name.isEmpty() || name.contains(" ")) {
                return new HeaderLines(headers, t("station.send.header.invalid", i + 1));
            }
            if (headers.putIfAbsent(name, parts[1].strip()) != null) {
                return new HeaderLines(headers, t("station.send.header.repeated", i + 1, name));
            }
        }
        return new HeaderLines(headers, "");
    }

    static String format(Map<String, String> headers) {
        return headers.entrySet().stream()
                .map(header -> header.getKey() + ": " + header.getValue())
                .collect(Collectors.joining("\n"));
    }
}
