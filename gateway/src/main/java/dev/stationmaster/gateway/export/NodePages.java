package dev.stationmaster.gateway.export;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Merges the Prometheus pages of the nodes, whose series differ in the label `node`. The text format requires all
/// samples of a metric in one block, under one header.
final class NodePages {
    private static final String HELP = "# HELP ";

    private NodePages() {}

    static String merge(List<String> pages) {
        Map<String, StringBuilder> blocks = new LinkedHashMap<>();
        for (String page : pages) {
            StringBuilder block = new StringBuilder();
            boolean needsHeader = false;
            for (String line : page.lines().toList()) {
                if (line.startsWith(HELP)) {
                    String name = line.substring(HELP.length()).split(" ", 2)[0];
                    block = blocks.computeIfAbsent(name, _ -> new StringBuilder());
                    needsHeader = block.isEmpty();
                }
                if (needsHeader || !line.startsWith("#")) {
                    block.append(line).append('\n');
                }
            }
        }
        return String.join("", blocks.values());
    }
}
