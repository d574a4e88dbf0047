package dev.stationmaster.engine.group;

import static org.awaitility.Awaitility.await;

import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.boot.GroupLogs;
import dev.stationmaster.engine.replication.ReplicatedLog;
import dev.stationmaster.engine.replication.ReplicatedLogs;
import dev.stationmaster.testing.IntegrationTest;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@IntegrationTest
class LinkDownTest {
    private final Set<List<Object>> reported = ConcurrentHashMap.newKeySet();

    @Test
    void theLogOfEachGroupLearnsOfABrokenLink(@TempDir Path base) throws Exception {
        NodeConfig config = new TestCluster(base, 3).config(1);
        Files.createDirectories(config.directory());
        GroupMachine.Factory machines = (scope, _) -> new ListMachine(scope);
        ReplicatedLogs logs = recording(GroupLogs.ofCluster(config));
        try (NodeGroups node = new NodeGroups(config, logs, BatchTransport.NONE, machines, machines, (_, _) -> {})) {
            node.start();

            await().until(() -> {
                node.onLinkDown(2);
                return node.groups().stream()
                        .filter(group -> node.members(group).contains(1))
                        .allMatch(group -> reported.contains(List.of(group, 2)));
            });
        }
    }

    private ReplicatedLogs recording(ReplicatedLogs logs) {
        return proxy(ReplicatedLogs.class, (_, method, arguments) -> {
            Object result = method.invoke(logs, arguments);
            return result instanceof ReplicatedLog log ? recording(log) : result;
        });
    }

    private ReplicatedLog recording(ReplicatedLog log) {
        return proxy(ReplicatedLog.class, (_, method, arguments) -> {
            if (method.getName().equals("onLinkDown")) {
                reported.add(List.of(log.group(), arguments[0]));
            }
            return method.invoke(log, arguments);
        });
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }
}
