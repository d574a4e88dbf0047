package dev.stationmaster.desktop.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.testing.StartsProcesses;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@StartsProcesses
class NodeMemoryTest {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({"2048, 3, 384", "16384, 3, 1365", "16384, 5, 819", "65536, 1, 2048"})
    void theDefaultIsAShareOfTheMachine(long machine, int nodes, long expected) {
        assertThat(NodeMemory.chooseMebibytes(new DataDirectory(directory), Optional.empty(), nodes, machine))
                .isEqualTo(expected);
    }

    @Test
    void aGivenSizeIsKeptUntilAutoIsGiven() {
        assertThat(List.of(choose("3G"), choose(""), choose("0.5 GiB"), choose("auto"), choose("")))
                .containsExactly(3072L, 3072L, 512L, 1024L, 1024L);
    }

    private long choose(String size) {
        Optional<String> given = Optional.of(size).filter(text -> !text.isEmpty());
        return NodeMemory.chooseMebibytes(new DataDirectory(directory), given, 1, 4096);
    }

    @ParameterizedTest
    @CsvSource({
        "512, 256m and 4096m",
        "'1,5g', ambiguous",
        "-1g, 512m or 2g",
        "255m, 256m and 4096m",
        "5g, 256m and 4096m"
    })
    void otherSizesAreWrongUsage(String size, String expected) {
        assertThatThrownBy(() -> NodeMemory.parse(size, 4096)).hasMessageContainingAll("--node-memory", size, expected);
    }

    @Test
    void aNodeWhoseDataExceedsItsHeapStartsWithALargerOne() throws Exception {
        NodeMemory memory = new NodeMemory("node-1", 96, 4096);
        start(memory);
        assertThat(memory.mebibytes()).isEqualTo(192);
    }

    @Test
    void aNodeWhoseDataExceedsTheMachineFailsByName() {
        assertThatThrownBy(() -> start(new NodeMemory("node-1", 96, 128)))
                .hasMessageContaining("node-1 ran out of memory during startup");
    }

    private void start(NodeMemory memory) throws Exception {
        DataDirectory data = new DataDirectory(directory);
        data.create();
        Supervised.Program program = new Supervised.Program(
                "node-1",
                () -> JavaCommand.node(
                        Installation.ofThisProcess().classPath(),
                        LargeNodeMain.class.getName(),
                        memory.mebibytes(),
                        1,
                        List.of()),
                // In no folder, so that nothing is written while the test's own is deleted.
                new BoundedLog(directory.resolve("none/log")),
                RestartPolicy.ofNode(() -> false),
                memory::tryGrow,
                _ -> {});
        try (SupervisorLoop loop = new SupervisorLoop()) {
            Supervised node = new Supervised(program, loop, new Processes(data), () -> true);
            try {
                loop.call(node::start).thenCompose(ready -> ready).get(2, TimeUnit.MINUTES);
            } finally {
                Optional<Child> child = loop.call(() -> {
                            node.kill();
                            return node.child();
                        })
                        .join();
                child.ifPresent(killed -> loop.call(() -> {
                            node.onExit(killed, killed.exit().join());
                            return true;
                        })
                        .join());
            }
        }
    }

    /// A node that holds 110 MiB when it is ready.
    static final class LargeNodeMain {
        private LargeNodeMain() {}

        public static void main(String[] args) throws Exception {
            List<byte[]> state = new ArrayList<>();
            while (state.size() < 110) {
                state.add(new byte[1 << 20]);
            }
            System.out.println("{\"event\":\"ready\"}");
            System.in.read(state.getFirst());
        }
    }
}
