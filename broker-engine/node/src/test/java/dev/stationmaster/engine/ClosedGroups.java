package dev.stationmaster.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import tools.jackson.databind.json.JsonMapper;

/// The refused and closed connections of a node, each as `type refused|closed user/name: message`.
public record ClosedGroups(NodeConfig node) {
    public List<String> read() throws IOException {
        URI page = URI.create("http://127.0.0.1:" + node.ports().monitor() + "/connz?state=closed&group=true");
        try (InputStream body = page.toURL().openStream()) {
            return JsonMapper.shared()
                    .readTree(body)
                    .path("groups")
                    .valueStream()
                    .map(group -> "%s %s %s/%s: %s"
                            .formatted(
                                    group.path("type").asString(),
                                    group.path("refused").asBoolean() ? "refused" : "closed",
                                    group.path("user").asString(),
                                    group.path("name").asString(),
                                    group.path("message").asString()))
                    .toList();
        }
    }

    public void awaitAll(String... groups) {
        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(() -> assertThat(read()).contains(groups));
    }
}
